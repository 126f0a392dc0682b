import { on } from 'svelte/events';

/** Attachment that selects a field's text when it gets the focus, to be replaced or copied. */
export function selectOnFocus(field: HTMLInputElement | HTMLTextAreaElement): () => void {
  let isFocusingPress = false;
  const stops = [
    on(field, 'focus', () => field.select()),
    on(field, 'mousedown', () => {
      isFocusingPress = document.activeElement !== field;
    }),
    // WebKit places the caret after the focus event, when the button is pressed or released.
    on(field, 'mouseup', (event) => {
      if (!isFocusingPress) return;
      event.preventDefault();
      if (field.selectionStart === field.selectionEnd) field.select();
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
