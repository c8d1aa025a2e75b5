// The decisions about certificates, their requests, and bootstrap tokens.
import { counted } from '../../../base/text/phrases.ts';
import { decisionType } from '../../../base/sim/decision.ts';

export const clusterInfoSigned = decisionType<number>('bootstrap.sign', 'acted', (tokens) => ({
  saw: `${counted(tokens, 'token')} for signing`,
  decided: 'sign cluster-info',
  wrote: 'configmaps/kube-public/cluster-info',
}));

export const tokenValid = decisionType('bootstrap.valid', 'unchanged', () => ({
  saw: 'the token has not expired yet',
  decided: 'wait',
}))();

export const tokenExpired = decisionType<string>('bootstrap.expire', 'acted', (key) => ({
  did: 'deleted a bootstrap token',
  because: 'it has expired',
  decided: 'delete it',
  wrote: `secrets/${key}`,
}));

export const requestApproved = decisionType<{ name: string; user: string }>(
  'csr.approve',
  'acted',
  ({ name, user }) => ({
    did: `approved request ${name}`,
    because: 'RBAC lets its sender ask for a kubelet’s certificate',
    saw: `${user} requests a kubelet's certificate`,
    decided: 'approve it',
    wrote: `certificatesigningrequests/${name} approval`,
  }),
);

export const approvalAwaited = decisionType<{ name: string; user: string; isOfKubelet: boolean }>(
  'csr.pending',
  'waits',
  ({ name, user, isOfKubelet }) => ({
    did: `left request ${name} Pending`,
    because: isOfKubelet
      ? 'RBAC does not allow an automatic approval'
      : 'it approves only the client certificates of kubelets',
    saw: `${user} requests a certificate`,
    decided: 'leave the decision to a user',
    note: 'No certificate is issued until you run kubectl certificate approve.',
  }),
);

export const requestDenied = decisionType<string>('csr.denied', 'unchanged', (name) => ({
  did: `issues no certificate for request ${name}`,
  because: 'it is denied',
  saw: 'the condition Denied',
  note: 'A denial is final. The user must send a new request.',
}));

export const signerUnknown = decisionType<{ name: string; signer: string }>(
  'csr.other-signer',
  'unchanged',
  ({ name, signer }) => ({
    did: `issues no certificate for request ${name}`,
    because: `${signer} is not a built-in signer`,
    saw: `request ${name} is for ${signer}`,
    decided: 'leave it to that signer',
  }),
);

export const certificateIssued = decisionType<{ name: string; subject: string; signer: string }>(
  'csr.sign',
  'acted',
  ({ name, subject, signer }) => ({
    did: `issued a certificate${subject && ` for ${subject}`}`,
    because: `request ${name} is approved`,
    saw: `signer ${signer}`,
    decided: 'sign it with the cluster’s CA',
    wrote: `status.certificate of ${name}`,
    note: 'A certificate only proves an identity. Permissions come from RBAC.',
  }),
);

export const signingRefused = decisionType<{ name: string; message: string }>(
  'csr.fail',
  'failed',
  ({ name, message }) => ({
    did: `marked request ${name} as failed`,
    because: 'it breaks a rule of its signer',
    saw: message,
    decided: 'mark it as failed',
    wrote: `certificatesigningrequests/${name} status`,
  }),
);

export const podRequestKept = decisionType<string>('pod-certificate.keep', 'unchanged', (name) => ({
  saw: `${name} is recent`,
  decided: 'keep it for now',
}));

export const podRequestDeleted = decisionType<{ key: string; minutes: number }>(
  'pod-certificate.delete',
  'acted',
  ({ key, minutes }) => ({
    saw: `${key} is ${minutes} minutes old`,
    decided: 'delete it',
    wrote: `podcertificaterequests/${key}`,
  }),
);

export const rootPublished = decisionType<{ namespace: string; map: string; isNew: boolean }>(
  'root-ca.publish',
  'acted',
  ({ namespace, map, isNew }) => ({
    saw: isNew ? `${namespace} has no ${map}` : `${map} in ${namespace} was changed`,
    decided: 'publish the certificate',
    wrote: `configmaps/${namespace}/${map}`,
  }),
);

export const bundlePublished = decisionType<{ name: string; isNew: boolean; isWanted: boolean }>(
  'trust-bundle.publish',
  'acted',
  ({ name, isNew, isWanted }) => ({
    saw: `${name} is ${isNew ? 'missing' : 'out of date'}`,
    decided: isWanted ? 'publish the certificate' : 'delete it',
    wrote: `clustertrustbundles/${name}`,
  }),
);
