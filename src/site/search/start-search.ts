import { mount } from 'svelte';
import Search from './Search.svelte';

const target = document.querySelector('#search')!;
target.replaceChildren();
mount(Search, { target });
