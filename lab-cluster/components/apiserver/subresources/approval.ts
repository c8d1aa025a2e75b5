// certificatesigningrequests/approval: approves or denies a request. Signing is a separate step.
// Models pkg/registry/certificates/certificates/storage ApprovalREST.
import { get } from '../rest/read.ts';
import { patch } from '../rest/patch.ts';
import { update } from '../rest/update.ts';
import { defineSubresource } from './subresource.ts';

export const approval = defineSubresource({ name: 'approval', get, update, patch });
