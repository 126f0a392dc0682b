/** Masks the text from each open question to the next heading, since it discusses the answer. */
export function maskAfterQuestions(dock: Element): void {
  let isMasked = false;
  for (const block of dock.querySelectorAll(':scope > :not(.guest, .contents)')) {
    if (block.matches('h2, h3')) isMasked = false;
    block.classList.toggle('masked', isMasked);
    if (block.matches('.answer.waiting')) isMasked = true;
  }
}

/** Shows a prediction's answer, and marks the right choice. */
export function revealAnswer(answer: Element): void {
  answer.classList.remove('waiting');
  answer.removeAttribute('data-unanswered-in');
  const right = answer.previousElementSibling!.querySelector<HTMLElement>('[data-right]')!;
  right.dataset.verdict = 'right';
  maskAfterQuestions(answer.closest('.dock')!);
}

/** Returns an answer's text without the link at its end. */
function readExplanation(answer: Element): string {
  const copy = answer.cloneNode(true) as Element;
  copy.querySelector('.to-frame')?.remove();
  return copy.textContent.trim();
}

/** Records and announces the reader's choice, in place of an earlier one. Returns the answer's passage. */
export function choose(choice: HTMLElement): Element {
  const question = choice.closest('[data-predict]')!;
  for (const button of question.querySelectorAll('button')) {
    const isWrong = button === choice && !('right' in button.dataset);
    button.ariaPressed = String(button === choice);
    if (isWrong) button.dataset.verdict = 'wrong';
    else if (button.dataset.verdict === 'wrong') delete button.dataset.verdict;
  }
  const answer = question.nextElementSibling!;
  const verdict = 'right' in choice.dataset ? 'right' : 'wrong';
  answer.setAttribute('data-choice', verdict);
  question.querySelector('[aria-live]')!.textContent =
    `“${choice.textContent.trim()}” is ${verdict}. The answer: ${readExplanation(answer)}`;
  return answer;
}
