// namespaces/finalize: the namespace controller reports that the namespace is empty.
// Models pkg/registry/core/namespace/storage FinalizeREST.
import { update } from '../rest/update.ts';
import { defineSubresource } from './subresource.ts';

export const finalize = defineSubresource({ name: 'finalize', update });
