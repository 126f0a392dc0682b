interface ScheduledEvent {
  readonly time: number;
  /** Sequence number, which orders events of equal time. */
  readonly order: number;
  readonly run: () => void;
}

const precedes = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.time < b.time || (a.time === b.time && a.order < b.order);

/** Clock and pending events of a discrete-event simulation, in a binary heap. */
export class EventQueue {
  /** Time of the latest event. */
  now = 0;
  readonly #heap: ScheduledEvent[] = [];
  #scheduledCount = 0;

  schedule(time: number, run: () => void): void {
    const heap = this.#heap;
    const event = { time, order: this.#scheduledCount++, run };
    let index = heap.length;
    while (index > 0 && precedes(event, heap[(index - 1) >> 1]!)) {
      heap[index] = heap[(index - 1) >> 1]!;
      index = (index - 1) >> 1;
    }
    heap[index] = event;
  }

  /** Runs the next event. Returns `false` if there is none up to the time `end`. */
  advance(end = Number.POSITIVE_INFINITY): boolean {
    const heap = this.#heap;
    const [next] = heap;
    if (!next || next.time > end) return false;
    const last = heap.pop()!;
    let index = 0;
    for (let child = 1; child < heap.length; child = 2 * index + 1) {
      if (child + 1 < heap.length && precedes(heap[child + 1]!, heap[child]!)) child += 1;
      if (precedes(last, heap[child]!)) break;
      heap[index] = heap[child]!;
      index = child;
    }
    if (heap.length > 0) heap[index] = last;
    this.now = next.time;
    next.run();
    return true;
  }
}
