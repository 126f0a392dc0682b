import { followQuery, formatQueryFragment, readQuery, saveQuery } from '../search/query-address.ts';
import { matchesFilter } from './matches-filter.ts';

/**
 * Hides the elements whose `data-words` do not match the filter field, and each `data-filter-group`
 * without a match. The query is kept in the fragment.
 */
const field = document.querySelector<HTMLInputElement>('#filter')!;
const output = document.querySelector<HTMLOutputElement>('output[for=filter]')!;
const entries = [...document.querySelectorAll<HTMLElement>('[data-words]')];

function applyFilter(): void {
  const query = field.value.trim();
  for (const entry of entries) entry.hidden = !matchesFilter(entry.dataset.words!, query);
  for (const group of document.querySelectorAll<HTMLElement>('[data-filter-group]'))
    group.hidden = !group.querySelector('[data-words]:not([hidden])');
  const count = entries.filter(({ hidden }) => !hidden).length;
  output.value = query
    ? `${count || 'No'} ${count === 1 ? 'match' : 'matches'}`
    : output.dataset.total!;
  document.documentElement.toggleAttribute('data-filtered', query !== '');
  document.querySelector<HTMLAnchorElement>('[data-shown-by-filter] a')!.hash =
    formatQueryFragment(query);
  saveQuery(query);
}

function show(query: string): void {
  field.value = query;
  applyFilter();
}

field.addEventListener('input', applyFilter);
// A link to a hidden section clears the filter first.
document.addEventListener('click', ({ target }) => {
  if (field.value && (target as Element).closest('main a[href^="#"]')) show('');
});
followQuery(() => field.value, show);
field.value ||= readQuery() ?? '';
if (field.value) applyFilter();
