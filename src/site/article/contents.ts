import { READING_LINE } from './reading-line.ts';

/** Opens and closes an article's contents, and names the section that is being read. */
const nav = document.getElementById('contents')!;
const toggle = nav.querySelector<HTMLButtonElement>('.opener')!;
const place = nav.querySelector('.place')!;
const summary = place.textContent;
const sections = Array.from(nav.querySelectorAll<HTMLAnchorElement>('a[href^="#"]'), (link) => ({
  link,
  heading: document.getElementById(decodeURIComponent(link.hash.slice(1)))!,
}));
let current = -1;

function setOpen(isOpen: boolean): void {
  nav.classList.toggle('open', isOpen);
  toggle.ariaExpanded = String(isOpen);
}

function showPlace(): void {
  const line = READING_LINE * window.innerHeight;
  const index = sections.findLastIndex(({ heading }) => heading.getBoundingClientRect().top < line);
  if (index === current) return;
  sections[current]?.link.removeAttribute('aria-current');
  current = index;
  const section = sections[index];
  section?.link.setAttribute('aria-current', 'location');
  place.textContent = section
    ? `${index + 1} of ${sections.length} · ${section.link.firstChild!.textContent!.trim()}`
    : summary;
}

toggle.addEventListener('click', () => setOpen(!nav.matches('.open')));
nav.addEventListener('keydown', ({ key }) => {
  if (key !== 'Escape' || !nav.matches('.open')) return;
  setOpen(false);
  toggle.focus();
});
// The list closes before the jump to a section. Where it is part of the text, other clicks leave it.
document.addEventListener('click', ({ target }) => {
  const isLink = (target as Element).closest('#contents a') !== null;
  const isOutside = !nav.contains(target as Node);
  if (isLink || (isOutside && getComputedStyle(nav).position === 'sticky')) setOpen(false);
});
document.addEventListener('scroll', showPlace, { passive: true });
// A reload may restore the position before this script runs.
if (!('deferred' in document.documentElement.dataset)) showPlace();
