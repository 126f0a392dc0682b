/** Shows a prediction's answer, and marks the right choice. */
export function revealAnswer(answer: Element): void {
  answer.classList.remove('waiting');
  answer.removeAttribute('data-unanswered-in');
  const right = answer.previousElementSibling!.querySelector<HTMLElement>('[data-right]')!;
  right.dataset.verdict = 'right';
}

/** Records the reader's choice, in place of an earlier one. Returns the answer's passage. */
export function choose(choice: HTMLElement): Element {
  const question = choice.closest('[data-predict]')!;
  for (const button of question.querySelectorAll('button')) {
    const isWrong = button === choice && !('right' in button.dataset);
    button.ariaPressed = String(button === choice);
    if (isWrong) button.dataset.verdict = 'wrong';
    else if (button.dataset.verdict === 'wrong') delete button.dataset.verdict;
  }
  return question.nextElementSibling!;
}
