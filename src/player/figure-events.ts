/** Event detail: the current frame of the figure with the element ID `figure`. */
export interface FrameChange {
  readonly figure: string;
  readonly scenario: string;
  readonly index: number;
  /** All labels of the frame. */
  readonly labels: readonly string[];
}

const FRAME_EVENT = 'lockstep:frame';
const REQUEST_EVENT = 'lockstep:goto';

/** Dispatches a figure's frame change on the document. */
export function announceFrame(detail: FrameChange): void {
  document.dispatchEvent(new CustomEvent<FrameChange>(FRAME_EVENT, { detail }));
}

export function onFrameChange(listener: (change: FrameChange) => void): void {
  document.addEventListener(FRAME_EVENT, (event) =>
    listener((event as CustomEvent<FrameChange>).detail),
  );
}

/**
 * Request to a figure, by element ID, to show a frame label or index, optionally of another
 * scenario.
 */
export interface FrameRequest {
  readonly figure: string;
  /** Absent if the figure only has to start. */
  readonly frame?: string;
  readonly scenario?: string | undefined;
  /** Whether scrolling caused the request, so that the live region stays silent. */
  readonly isFromScroll?: boolean;
}

/** Dispatches a frame request on the document. */
export function requestFrame(detail: FrameRequest): void {
  document.dispatchEvent(new CustomEvent<FrameRequest>(REQUEST_EVENT, { detail }));
}

/** Subscribes to the requests for all figures. Returns the function that unsubscribes. */
export function onRequest(listener: (request: FrameRequest) => void): () => void {
  const handler = (event: Event) => listener((event as CustomEvent<FrameRequest>).detail);
  document.addEventListener(REQUEST_EVENT, handler);
  return () => document.removeEventListener(REQUEST_EVENT, handler);
}

/** Subscribes to the requests for one figure. Returns the function that unsubscribes. */
export function onFigureRequest(
  figure: string,
  listener: (request: FrameRequest) => void,
): () => void {
  return onRequest((request) => request.figure === figure && listener(request));
}
