<script lang="ts">
import type { HTMLButtonAttributes } from 'svelte/elements';

/** Plain button of a figure. Other props become its attributes. */
interface Props extends HTMLButtonAttributes {
  /** Whether it is the action that the reader most likely wants. At most one in a group is. */
  isMain?: boolean | undefined;
  /** Whether its action destroys something, as a crash does. */
  isHarmful?: boolean | undefined;
  /** Whether it looks disabled, but can be pressed so that the caption explains the refusal. */
  isRefused?: boolean | undefined;
  /** State of a button that stays pressed. Absent for any other. */
  isPressed?: boolean | undefined;
}
const {
  isMain,
  isHarmful,
  isRefused,
  isPressed,
  class: className,
  children,
  ...attributes
}: Props = $props();
</script>

<button
  type="button"
  class={[
    'button',
    { main: isMain, danger: isHarmful, refused: isRefused, toggle: isPressed !== undefined },
    className,
  ]}
  aria-pressed={isPressed}
  {...attributes}
>
  {@render children?.()}
</button>
