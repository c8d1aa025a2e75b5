// Gives access to etcd's v3 API and its programs. In bundles for Node, scripts/lib/lazy-bundles.mjs replaces this file
// with one that loads them at the first call.
import { etcdApi } from './etcd-api.ts';

export function loadEtcdApi(): typeof etcdApi {
  return etcdApi;
}
