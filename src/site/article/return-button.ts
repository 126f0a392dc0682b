/** Button that returns to the previous position after a jump within the page. */
const button = document.querySelector<HTMLButtonElement>('.return-button')!;
/** Time for the jump and for figures to reach their height. */
const SETTLE_MS = 1500;
let anchorScrollY = 0;
let jumpTime = 0;

function showButton(): void {
  button.hidden = false;
  jumpTime = performance.now();
}
function hideButton(): void {
  button.hidden = true;
}

button.addEventListener('click', () => {
  hideButton();
  history.back();
});
document.addEventListener('click', ({ target }) => {
  if ((target as Element).closest('a[href^="#"]:not(.figure *)')) showButton();
});
window.addEventListener('popstate', () => !location.hash && hideButton());
// Scrolling far from the anchor hides the button.
window.addEventListener(
  'scroll',
  () => {
    if (performance.now() - jumpTime < SETTLE_MS) anchorScrollY = window.scrollY;
    else if (Math.abs(window.scrollY - anchorScrollY) > 0.75 * window.innerHeight) hideButton();
  },
  { passive: true },
);
