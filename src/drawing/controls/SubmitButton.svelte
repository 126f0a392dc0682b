<script lang="ts">
import type { ComponentProps } from 'svelte';
import Button from './Button.svelte';

/**
 * Default button of a form, which uses the fields without submitting the form. A sandbox without
 * `allow-forms` has no `submit` event. But Enter in a field, or a phone's Go key, still clicks this
 * button, unless it is disabled or the key ends a composition.
 */
interface Props extends Omit<ComponentProps<typeof Button>, 'type' | 'onclick'> {
  /** Called if the browser finds all fields valid. */
  onpress: () => void;
}
const { onpress, ...attributes }: Props = $props();
</script>

<Button
  {...attributes}
  type="submit"
  onclick={(event) => {
    event.preventDefault();
    if (event.currentTarget.form!.reportValidity()) onpress();
  }}
/>
