import { mount } from 'svelte';
import { followTranslation } from '#player/translation.ts';
import Search from './Search.svelte';

const target = document.querySelector('#search')!;
target.replaceChildren();
mount(Search, { target });
followTranslation(target);
