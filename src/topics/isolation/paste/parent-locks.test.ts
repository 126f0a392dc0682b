import { expect, test } from 'vitest';
import { withCorrections } from '#paste/corrections.ts';
import { getConfirmedAnswer, inTransaction } from './testing/answers.ts';

/** Two requests that lock the room which they book run one after the other, so they have no race. */

const LOCK = 'SELECT id FROM rooms WHERE id = $1 FOR UPDATE;';
const CHECK = 'SELECT id FROM bookings WHERE room_id = $1 AND starts < $3 AND ends > $2;';
const INSERT = 'INSERT INTO bookings (room_id, starts, ends) VALUES ($1, $2, $3);';
const BOOKING = inTransaction(LOCK, CHECK, INSERT);
const NO_PROBLEM = /^No problem/;
const RACE = /race|Write skew/;

const getVerdict = async (text: string) => (await getConfirmedAnswer(text)).verdict;

test('a locked parent gets the same answer with $1 as with a name', async () => {
  const { verdict, summary, advice } = await getConfirmedAnswer(BOOKING.replaceAll('$1', ':room'));
  expect(verdict).toMatch(NO_PROBLEM);
  expect(await getConfirmedAnswer(BOOKING)).toMatchObject({ verdict, summary, advice });
});

test.each([
  ['question marks', BOOKING.replaceAll(/\$\d/g, '?')],
  ['%s', BOOKING.replaceAll(/\$\d/g, '%s')],
  ['Entity Framework’s positions', BOOKING.replaceAll('$', '@p')],
  ['a name in the lock alone', BOOKING.replace('$1', ':room')],
  ['a lock by UPDATE', BOOKING.replace(LOCK, 'UPDATE rooms SET n = n + 1 WHERE id = $1;')],
  ['a code as the key', BOOKING.replace('WHERE id', 'WHERE code').replaceAll('_id', '_code')],
  ['camel case', BOOKING.replaceAll('room_id', '"roomId"')],
  [
    'a declared key',
    `ALTER TABLE bookings ADD FOREIGN KEY (place) REFERENCES rooms (id);\n${BOOKING.replaceAll('room_id', 'place')}`,
  ],
  [
    'numbers that run through the transaction',
    BOOKING.replaceAll('room_id', 'place').replaceAll('$1', '$4'),
  ],
  [
    'children that are only updated',
    inTransaction(
      'SELECT id FROM shops WHERE id = $1 FOR UPDATE;',
      'SELECT n FROM stock WHERE shop_id = $1;',
      'UPDATE stock SET n = $2 WHERE shop_id = $1;',
    ),
  ],
  ['a literal room in another request', `${BOOKING}\n${BOOKING.replaceAll('$1', '5')}`],
  [
    'a name, and a literal room in another request',
    `${BOOKING.replaceAll('$1', ':room')}\n${BOOKING.replaceAll('$1', '5')}`,
  ],
  ['a value for the lock', withCorrections(BOOKING, { 'parameter id': '7' })],
  ['a value for the booking', withCorrections(BOOKING, { 'parameter room_id': '7, 7' })],
])('the lock protects the rows with %s', async (_, text) => {
  expect(await getVerdict(text)).toMatch(NO_PROBLEM);
});

test.each([
  ['no lock is taken', BOOKING.replace(' FOR UPDATE', '')],
  ['the lock is shared', BOOKING.replace('FOR UPDATE', 'FOR SHARE')],
  ['the lock follows the check', inTransaction(CHECK.replace('id', '1'), LOCK, INSERT)],
  ['the lock follows a check that selects a generated ID', inTransaction(CHECK, LOCK, INSERT)],
  ['another table is locked', BOOKING.replace('rooms', 'users')],
  ['the lock has another number', BOOKING.replace('$1', '$4')],
  ['the names differ', BOOKING.replace('$1', ':old').replaceAll('$1', ':new')],
  [
    'the reader gives different values',
    withCorrections(BOOKING, { 'parameter id': '1, 2', 'parameter room_id': '1, 1' }),
  ],
  [
    'another request books a literal room without the lock',
    `${BOOKING}\n${inTransaction(CHECK, INSERT).replaceAll('$1', '5')}`,
  ],
])('the race remains if %s', async (_, text) => {
  expect(await getVerdict(text)).toMatch(RACE);
});

test('the model says that the two parameters are taken to be equal', async () => {
  const { model } = await getConfirmedAnswer(BOOKING);
  expect(model!.fields.find(({ key }) => key === 'parameter id')!.note).toContain('room_id');
});
