// pods/ephemeralcontainers: adds containers to a running pod for debugging. Models EphemeralContainersREST.
import { get } from '../rest/read.ts';
import { patch } from '../rest/patch.ts';
import { update } from '../rest/update.ts';
import { defineSubresource } from './subresource.ts';

export const ephemeralContainers = defineSubresource({
  name: 'ephemeralcontainers',
  get,
  update,
  patch,
});
