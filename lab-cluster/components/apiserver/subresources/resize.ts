// pods/resize: changes the cpu and memory of containers in an existing pod. Models pkg/registry/core/pod ResizeREST.
import { get } from '../rest/read.ts';
import { patch } from '../rest/patch.ts';
import { update } from '../rest/update.ts';
import { defineSubresource } from './subresource.ts';

export const resize = defineSubresource({
  name: 'resize',
  simplified: 'The resources of sidecars change only at their next start.',
  get,
  update,
  patch,
});
