/** Colours of the slides. A projector needs light ones, whatever the laptop's system prefers. */
class SlideTheme {
  name = $state<'light' | 'dark'>('light');

  constructor() {
    this.#set(document.documentElement.dataset.theme === 'dark');
  }

  #set(isDark: boolean): void {
    this.name = isDark ? 'dark' : 'light';
    document.documentElement.dataset.theme = this.name;
  }

  readonly toggle = (): void => this.#set(this.name === 'light');
}

export const theme: SlideTheme = new SlideTheme();
