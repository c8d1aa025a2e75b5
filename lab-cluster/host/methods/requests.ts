// Searches the past requests of users and components, newest first.
import { findRequests } from '../../explain/view-model/past-requests.ts';
import { text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

export const requests = defineMethod({
  name: 'requests',
  params: { search: text, limit: wholeFrom(1, 1000, 'a whole number from 1 to 1,000') },
  run: ({ cluster: { parts } }, { search, limit }) =>
    findRequests(parts.kernel.trace, search, limit, parts.store.catalog),
});
