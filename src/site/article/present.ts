/** Shows the sentences of an article that point into its figures, each with its frame, as a talk. */
const presentButton = document.querySelector<HTMLButtonElement>('.present');
if (presentButton) presentButton.hidden = !document.querySelector('.dock');
presentButton?.addEventListener('click', async () => {
  const [{ mount, unmount }, { default: Talk }] = await Promise.all([
    import('svelte'),
    import('./Talk.svelte'),
  ]);
  const onclose = () => {
    unmount(talk);
    presentButton.focus();
  };
  const talk = mount(Talk, { target: document.body, props: { onclose } });
});
