import type { Component } from 'svelte';
import Crdt from '#topics/crdt/Thumbnail.svelte';
import Flp from '#topics/flp/Thumbnail.svelte';
import Isolation from '#topics/isolation/Thumbnail.svelte';
import Lsm from '#topics/lsm/Thumbnail.svelte';
import Nat from '#topics/nat/Thumbnail.svelte';
import Once from '#topics/once/Thumbnail.svelte';
import Overload from '#topics/overload/Thumbnail.svelte';
import Paxos from '#topics/paxos/Thumbnail.svelte';
import Plug from '#topics/plug/Thumbnail.svelte';
import Raft from '#topics/raft/Thumbnail.svelte';

/** Illustrations by topic ID. */
export const drawings: Readonly<Record<string, Component>> = {
  lsm: Lsm,
  paxos: Paxos,
  flp: Flp,
  crdt: Crdt,
  nat: Nat,
  isolation: Isolation,
  raft: Raft,
  overload: Overload,
  plug: Plug,
  once: Once,
};
