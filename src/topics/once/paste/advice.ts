import { listBadCuts, listCuts } from '../engine/cuts.ts';
import { applyEdit, type Edit } from '../engine/edits.ts';
import { holdsTransaction, type Mend } from '../engine/mend-search.ts';
import { getBaseLine, LINE_KINDS, type Line, type Program, toProgram } from '../engine/program.ts';
import { PROGRAM_COUNT } from '../engine/search.ts';
import type { Step } from './handler-text.ts';

/** Words a mend in the terms of the reader's code. */

/** Stripe's parameter by language: a pattern of the source, the event's ID, and the code. */
const STRIPE_FORMS: readonly (readonly [source: RegExp, id: string, code: string])[] = [
  [
    /\$\w+->|\\Stripe\\/,
    '$event->id',
    "$stripe->paymentIntents->create($params, ['idempotency_key' => KEY]);",
  ],
  [/Stripe::/, 'event.id', 'Stripe::PaymentIntent.create(params, { idempotency_key: KEY })'],
  [/:= /, 'event.ID', 'params.SetIdempotencyKey(KEY)'],
  [
    /\.Create(?:Async)?\(/,
    'stripeEvent.Id',
    'await service.CreateAsync(options, new RequestOptions { IdempotencyKey = KEY });',
  ],
  [
    /stripe\.(?:PaymentIntent|Charge)\./,
    'event.id',
    'stripe.PaymentIntent.create(**params, idempotency_key=KEY)',
  ],
  [
    /\b(?:PaymentIntent|Charge)\.create/,
    'event.getId()',
    'PaymentIntent.create(params, RequestOptions.builder().setIdempotencyKey(KEY).build());',
  ],
  [/(?:)/, 'event.id', 'await stripe.paymentIntents.create(params, { idempotencyKey: KEY });'],
];

export function adviseProviderKey(source: string, place: string): string {
  const [, id, form] = STRIPE_FORMS.find(([pattern]) => pattern.test(source))!;
  const isEvent = /\bwebhook\b|\bevent\b|stripeEvent/i.test(source);
  const origin = isEvent
    ? 'Take the event’s id, or the order’s if two events can ask for one payment.'
    : 'Take the id of the purchase or message, made once by whoever asks and sent with every retry.';
  const lead = `Hand the provider a key in ${place}. ${origin} Repeat key and parameters on every retry.`;
  if (/paypal/i.test(source))
    return `${lead} PayPal takes it as a header; its reference says for which calls, and for how long.\nPayPal-Request-Id: <the id>`;
  const isStripe = /stripe|payment_?intent/i.test(source);
  if (!isStripe && /square|braintree|adyen|mollie|razorpay/i.test(source))
    return `${lead} Look up whether your provider takes one, and for how long. If not, add the line “the provider takes no key”.`;
  const call = /(?:await )?[\w$:.>\\-]*charges?(?:\.|::|->)create/i.test(source)
    ? form.replace('paymentIntents', 'charges').replace('PaymentIntent', 'Charge')
    : form;
  const other = isStripe
    ? ''
    : ' If your provider takes none, add the line “the provider takes no key”. With Stripe:';
  return `${lead} Stripe may forget a key after 24 hours, and retries webhooks for three days: before charging for an older event, look for its payment.${other}\n${call.replace('KEY', isEvent ? id : id.replace(/\w*event.*/i, 'purchaseId'))}`;
}

const UNIQUE_ORDER =
  'Give the row the same id as the key, under a unique index, and go on if it is there. The table is locked while the index is built. In PostgreSQL:\nALTER TABLE orders ADD COLUMN request_id text UNIQUE;\nINSERT INTO orders (request_id, …) VALUES ($1, …) ON CONFLICT (request_id) DO NOTHING;';
const KEY_TABLE =
  'That costs a row a request, under a unique index. If it is there, roll back and answer with success.\nINSERT INTO processed_events (id) VALUES ($1) ON CONFLICT DO NOTHING;';

/** Names a line of the model by its place in the text. */
export function nameLine(steps: readonly Step[], line: Line): string {
  const base = getBaseLine(line);
  const step =
    steps.find((each) => getBaseLine(each.line) === base) ??
    steps.find((each) => base === 'event' && each.line === 'publish');
  const isAlone = step?.at && steps.filter(({ at }) => at === step.at).length === 1;
  return isAlone ? `line ${step.at}` : `“${step?.label ?? LINE_KINDS[line].label}”`;
}

function adviseEdit(steps: readonly Step[], source: string, program: Program, edit: Edit): string {
  const name = (index: number) => {
    const [place, label] = [
      nameLine(steps, program[index]!),
      `“${LINE_KINDS[program[index]!].label}”`,
    ];
    return place.startsWith('line') ? `${label} (${place})` : label;
  };
  if (edit.kind === 'toggle' && edit.line === 'order' && program.includes('find-order'))
    return `Put a unique index on what ${nameLine(steps, 'find-order')} looks for. If it refuses the insert in ${nameLine(steps, 'order')}, answer with success and stop. Building it locks the table, and fails on old duplicates.`;
  if (edit.kind === 'toggle')
    return edit.line === 'charge'
      ? adviseProviderKey(source, nameLine(steps, 'charge'))
      : `Let ${nameLine(steps, 'order')} save once only. ${UNIQUE_ORDER}`;
  if (edit.kind === 'insert')
    return edit.line === 'key'
      ? `Save the request’s id as a key, before ${name(edit.at)}. ${KEY_TABLE}`
      : `Look for the key before ${name(edit.at)}, and answer if it is there.`;
  if (!('from' in edit)) throw new Error(`A mend has no edit “${edit.kind}”`);
  return edit.kind === 'wrap'
    ? `Put one transaction around everything from ${name(edit.from)} to ${name(edit.to)}.${steps.some(({ line }) => line === 'key') ? ' The key has to be a row of that database, under a unique index, and a duplicate has to roll the transaction back.' : ''}`
    : `Move ${name(edit.from)} ${edit.to < edit.from ? 'before' : 'after'} ${name(edit.to)}.`;
}

const countBad = (program: Program, client: 'repeats' | 'once' = 'repeats'): string =>
  `${listBadCuts(program, client).length} of ${listCuts(program).length}`;

/** Words what remains of a program without bad cuts if the request is never repeated. A webhook is. */
export const adviseWithoutRetry = (program: Program, source: string): readonly string[] =>
  /webhook|construct_?event/i.test(source) || listBadCuts(program, 'once').length === 0
    ? []
    : [
        `If nobody asks again, the work is left undone or half done in ${countBad(program, 'once')} cuts. A webhook or a queue asks again for a while; a customer may close the tab. For that, save “to be done” with the order in one transaction, and let a worker of your own do it, with the key.`,
      ];

export const listAssumptions = (assumptions: readonly string[]): readonly string[] =>
  assumptions.length > 0 ? [`Assumed, so check it: ${[...new Set(assumptions)].join(' ')}`] : [];

/** Wordings that `parseWords` reads back as their line, where the label does not suffice. */
const STEP_WORDS: Readonly<Partial<Record<Line, string>>> = {
  'charge!': 'charge with the key',
  'order!': 'save the order once',
  'order-key': 'save the order as the key',
};
const HELD_TRANSACTION =
  ' The transaction stays open while the provider works: each payment holds a connection and its locks that long, so a slow provider can drain your pool.';

/** Words a mend: the provider's key first, since a second charge does the most harm. */
export function adviseMend(steps: readonly Step[], source: string, mend: Mend): readonly string[] {
  const { edits, start, program } = mend;
  const changes = edits.map((edit, i) =>
    adviseEdit(steps, source, edits.slice(0, i).reduce(applyEdit, start), edit),
  );
  if (steps.some(({ line }) => line === 'publish')) {
    // A move or a transaction may refer to the outbox, which then has to precede it.
    const index = edits.findIndex((edit) => 'from' in edit);
    changes.splice(
      index < 0 ? changes.length : index,
      0,
      `Replace ${nameLine(steps, 'publish')} by a row in an outbox table, which a worker sends and then marks. It can still send twice, so give each message the row’s id.`,
    );
  }
  const now = start.includes('charge') ? changes.splice(0, 1) : [];
  const lead = now.length > 0 ? 'For good' : 'Now';
  return [
    ...now.map((change) => `Now: ${change}`),
    ...changes.map(
      (change, i) =>
        `${lead}${changes.length > 1 ? `, ${i + 1} of ${changes.length}` : ''}: ${change}`,
    ),
    `Mended like this, none of its ${listCuts(program).length} cuts goes wrong.${holdsTransaction(program) ? HELD_TRANSACTION : ''}\n${program.map((line) => STEP_WORDS[line] ?? LINE_KINDS[line].label).join(' -> ')}`,
    ...adviseWithoutRetry(program, source),
  ];
}

/** Words the choice that a provider without keys leaves. */
export function adviseChoice(): readonly string[] {
  const [inside, after] = ['charge commit', 'commit charge'].map((lines) =>
    countBad(toProgram(`begin key order ${lines} answer`)),
  );
  return [
    `No change mends it: without a key at the provider, each of the ${PROGRAM_COUNT.toLocaleString('en')} ways to write such a handler has a bad cut. You can choose which.`,
    `Save the key and the order in one transaction. Charge before its commit, and ${inside} cuts charge twice. Charge after it, and ${after} never charges, though the answer says “paid”. Either way, compare your orders with the provider’s charges every day.`,
  ];
}
