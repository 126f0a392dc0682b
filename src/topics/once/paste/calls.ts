import type { Statement } from './statements.ts';

/** Classifies single statements by the calls of the usual libraries. */

/** Call that takes money, in a provider's SDK. */
export const PROVIDER_CHARGE =
  /(?:\b|_)(?:payment_?intents?|charges?)(?:Service(?:\(\))?|\(\))?(?:\.|::|->)(?:create|new)(?:_?async)?!?\(|\bpayments(?:Api)?\.create(?:_?payment)?\(|\btransaction\.sale\(/i;
const OWN_CHARGE =
  /\b_?charge(?:_?(?:card|customer|user|order|payment))?(?:_?async)?!?\(|\b(?:take|capture)_?payment\(/i;
export const KEY_STORE =
  /processed|idempoten|dedup|inbox|\bseen|handled|(?:webhook|stripe|received)_?events?|webhook_?logs?/i;
const READ =
  /\bselect\b|(?:\b|_)(?:find|exists|first|count|get|has|includes?|contains|any|sismember|where|filter|query_?row)|\b(?:is|was|already)_?[a-z]/i;
export const SQL_WRITE =
  /\b(?:insert(?: ignore)? into|update(?= \S+ set )|delete from) "?([\w.]+)/i;
const WRITE =
  /(?:\b|_)(?:create|insert|upsert|save|persist|update|increment|decrement|mark|record)\w*!?(?:\(|$)|\.(?:add(?:Async)?|set(?:_?nx|ex)?|sadd)\(/i;
const TOLERATES_DUPLICATE =
  /on.?conflict|on duplicate|insert ignore|upsert|(?:get|find|first|update)_?or_?create|create_or_find|skipDuplicates|\bnx\b|set_?nx/i;
const INCREMENT = /increment|decrement|\$inc\b|\bF\(|(\w+) ?= ?(?:\w+\.)?\1 ?[-+]/i;
const STORE =
  /order|booking|invoice|purchase|payment|subscription|ledger|credit|balance|\b(?:db|prisma|knex|trx|tx|objects)\b|repo|session\.add/i;
const SEND =
  /(?:\b|_)(?:publish|produce|enqueue|emit|notify|deliver|perform_(?:later|async)|send_?(?:\w*mail|message|receipt|sms|confirmation))\w*|(?:producer|kafka|mail|queue|sqs|sns|rabbit|bus|resend)[\w.]*(?:\.|::|->)(?:send|add)\w*\(|\.delay\(/i;
const ACKNOWLEDGEMENT =
  /\b(?:(?:basic_?)?ack(?:nowledge)?|commit(?:Sync|Async|Offsets|Messages?)|delete_?message\w*|consumer\.commit)\(|\b(?:res|reply|response)\.(?:status|code|send|sendStatus|json|end)\(|\.WriteHeader\(|\bhttp_response_code\(|\bc\.(?:JSON|Status)\(|^(?:head|render) /i;
export const ERROR_STATUS =
  /\b[45]\d\d\b|bad_?request|unauthori[sz]ed|forbidden|internal_?server|conflict|unprocessable/i;
const INERT =
  /^(?:import|from|package|using [\w.]+$|require|use |skip_before_action :verify_auth|protect_from_forgery|end$|pass$|break$|module\.exports|@|\[\w|<\?php|""$|(?:console|_?log(?:ger|ging)?|Rails\.logger|Log|slog|fmt|metrics)(?:\.|::)|(?:print|puts|defer)\b)|\b(?:rollback|release|close)\(/i;
/** Functions, in snake case, that are taken to change nothing outside the process. */
const PURE_PREFIX =
  /^(?:get|find|select|read|retrieve|first|where|filter|query|parse|construct|verify|validate|calculate|compute|build|format|to|is|has|json|decode|encode|random|exists|any)(?:_|$)|^fetch_|response$|^jsonify$/;
const PURE_NAME =
  /^(?:if|switch|async|func|function|scan|loads|dumps|text|stringify|headers?|str|string|int\d*|bool|float|number|len|round|sum|map|reduce|require|express|knex|stripe|status|send|end|ok|sprintf|context|background|uuid\w*|v4|new_guid|now|time|equals|connect|cursor|raw|body|input|count|error|poll|value|unmarshal|fetch(?:one|val|row)|(?:set|put|add)_(?:idempotency_key|metadata|amount|currency|customer|confirm|payment_method|off_session)|builder)$/;
const IMPURE = /_(?:or|and)_(?!throw|fail|404|default)|(?:^|_)lock/;

export type CallKind =
  | 'inert'
  | 'unknown'
  | 'begin'
  | 'commit'
  | 'flush'
  | 'charge'
  | 'own-charge'
  | 'key-read'
  | 'key-write'
  | 'outbox'
  | 'write'
  | 'send'
  | 'acknowledgement';

export function hasUnknownCall(code: string): boolean {
  // Python constructs a model's instance without `new`.
  const names = [
    ...code
      .replace(/\bnew [\w.\\]+|(?<=^\w+ = )[A-Z][a-z]\w*(?=\(\w+=)/g, '')
      .matchAll(/(\w+)(?:\(|!(?!=))/g),
  ].map(([, name]) => name!);
  return names
    .map((name) => name.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase())
    .some((name) => !(PURE_PREFIX.test(name) || PURE_NAME.test(name)) || IMPURE.test(name));
}

/** Returns the part of a call that names its table or model, without values such as `stripeEvent`. */
export function getTarget(text: string): string {
  const call = text.replace(/^[^(=]*= /, '');
  if (/redis|cache/i.test(call.split('(')[0]!)) return call;
  return call
    .split(/[{,=]|(?<!:):(?!:)|\((?!new |["'&]|[A-Z]|\w+s\))/)[0]!
    .replace(/(\(.*?)\(.*/, '$1');
}

/** Counts the calls in a text that take money. */
export const countCharges = (source: string): number =>
  source.split('\n').filter((line) => PROVIDER_CHARGE.test(line) || OWN_CHARGE.test(line)).length;
export const toleratesDuplicate = (text: string): boolean => TOLERATES_DUPLICATE.test(text);
export const isIncrement = (text: string): boolean => INCREMENT.test(text);
export const isUpdate = (text: string): boolean => /\bupdate|\bmark_?(?:as_?)?paid/i.test(text);
/** Tests for a write that an ORM keeps in memory until its next flush. */
export const isDeferred = (code: string): boolean =>
  /session\.add\(|\bdb\.add\(|\.Add(?:Async)?\(/.test(code);

function classifyWrite({ text, code }: Pick<Statement, 'text' | 'code'>): CallKind | null {
  const table = SQL_WRITE.exec(text)?.[1];
  const call = WRITE.exec(code);
  if (!table && !call) return null;
  if (/delete from/i.test(text)) return 'unknown';
  // The target precedes the fields: an order may have a column `idempotency_key`.
  const target = table ?? getTarget(text);
  if (/outbox/i.test(target)) return 'outbox';
  if (KEY_STORE.test(target))
    return /\bupdate/i.test(text) && !toleratesDuplicate(text) ? 'unknown' : 'key-write';
  if (table || /^[A-Z]\w+\.create!/.test(target)) return 'write';
  // `createPayment(…)` and `payments.create(…)` may as well call a provider.
  const isRemote =
    /stripe|paypal|redis|cache|service|client|gateway|api|^(?!.*(?:db|prisma|tx|objects|repo)).*(?:payment|invoice|subscription)/i.test(
      target,
    );
  return !isRemote && STORE.test(target) ? 'write' : 'unknown';
}

/** Tests for a call that inserts a row, if its receiver is a table. */
export const isInsert = (code: string): boolean =>
  /(?:\.|::|->)(?:create|insert\w*)!?\(/.test(code);

export function classifyCall(statement: Pick<Statement, 'text' | 'code'>): CallKind {
  const { text, code } = statement;
  if (PROVIDER_CHARGE.test(code)) return 'charge';
  if (INERT.test(code) || /["'`]rollback["'`]/i.test(text)) return 'inert';
  if (/Promise\.all|gather\(|transaction\(\[|\.then\(|^go /.test(code)) return 'unknown';
  if (OWN_CHARGE.test(code)) return 'own-charge';
  if (ACKNOWLEDGEMENT.test(code)) return 'acknowledgement';
  if (
    /(?:^|["'`])(?:begin|start transaction)\b|\bbegin_?(?:tx|transaction\w*)?\(|\b(?:start_?)?transaction\(\)/i.test(
      text,
    )
  )
    return 'begin';
  if (/(?:^|["'`])commit;?(?:["'`]|$)|\bcommit(?:Async|_?transaction)?\(/i.test(text))
    return 'commit';
  if (/\b(?:SaveChanges\w*|flush)\(/.test(code)) return 'flush';
  if (SEND.test(code) && !/outbox/i.test(text)) return 'send';
  const write = classifyWrite(statement);
  if (write) return write;
  const value = text.replace(/^[^(=]*= /, '');
  const source = /\bfrom "?([\w.]+)/i.exec(value)?.[1] ?? getTarget(text);
  if (
    KEY_STORE.test(source) &&
    READ.test(value) &&
    /[(?]/.test(code) &&
    !/header|construct|\breq(?:uest)?\.get\(/i.test(value)
  )
    return 'key-read';
  if (/for update|advisory/i.test(text)) return 'unknown';
  if (/["'`]\s*select /i.test(text)) return 'inert';
  if (
    hasUnknownCall(code) ||
    /\b(?:query|raw)\(/.test(code.replace(/(?:express|session)\.\w+/, ''))
  )
    return 'unknown';
  return /[=(]|^(?:return|let|var|const|throw|raise)\b|^[A-Z]\w+ \w+$/.test(code)
    ? 'inert'
    : 'unknown';
}
