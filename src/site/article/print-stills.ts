/**
 * Prepares the key frames of an article for print. They are in `<noscript>` elements, whose content
 * is only text while scripts run.
 */
function parseStills(): void {
  for (const source of document.querySelectorAll('noscript.key-frame')) {
    const still = document.createElement('div');
    still.className = source.className;
    still.innerHTML = source.textContent;
    source.replaceWith(still);
  }
}

/** Older browsers cannot show the text of a closed fold by CSS. */
function openFolds(): void {
  for (const fold of document.querySelectorAll('.fold:not([open])')) {
    fold.setAttribute('open', '');
    window.addEventListener('afterprint', () => fold.removeAttribute('open'), { once: true });
  }
}

window.addEventListener('beforeprint', parseStills);
window.addEventListener('beforeprint', openFolds);
matchMedia('print').addEventListener('change', parseStills);
