import { withBase } from '#core/base-path.ts';

/** Starts the gallery's buttons “Add to my talk”. Each has its item in `data-item`. */
for (const button of document.querySelectorAll<HTMLButtonElement>('button[data-item]')) {
  button.addEventListener('click', async ({ detail: clickCount }) => {
    if (clickCount > 1) return;
    const { addToMyTalk } = await import('#player/talk/talk-edits.ts');
    const { message, path } = addToMyTalk([JSON.parse(button.dataset.item!)]);
    const link = Object.assign(document.createElement('a'), {
      href: withBase(path),
      textContent: 'Open my talk',
    });
    button.nextElementSibling!.replaceChildren(message, ' ', link);
  });
}
