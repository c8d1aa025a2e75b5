// What the flags and files of an API server decide. `components/control-plane/apiserver/` reads them.
import { ISSUER } from '../../api/core/service-account/token.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import { NO_SETTINGS, type PodSecuritySettings } from './admission/pod-security/configuration.ts';
import type { AdmissionEnv, AdmissionPlugin } from './admission/plugin.ts';
import { admissionPlugins } from './admission/registry.ts';
import type { AuditBackend } from './audit/audit-record.ts';
import type { EncryptionRule } from './storage/encryption.ts';
import type { HookType } from './webhooks/hook-index.ts';

export interface ServerSettings {
  /** Absent if the server was not started by a command line. */
  readonly argv?: readonly string[];
  /** In the order in which they run. */
  readonly admissionPlugins: readonly AdmissionPlugin[];
  readonly webhookTypes: readonly HookType[];
  readonly podSecurity: PodSecuritySettings;
  readonly staticPolicies?: AdmissionEnv['staticPolicies'];
  /** Modes other than Node, RBAC and AlwaysAllow allow nothing. */
  readonly authorizationModes: readonly string[];
  readonly allowsAnonymous: boolean;
  /** False if the server does not trust the cluster's authority. */
  readonly acceptsCertificates: boolean;
  readonly acceptsBootstrapTokens: boolean;
  readonly staticTokens: ReadonlyMap<string, UserInfo>;
  /** The issuer of the tokens of service accounts, and the server's own audience. */
  readonly issuer: string;
  /** The range of a new cluster's first ServiceCIDR. */
  readonly serviceRange: string;
  readonly nodePorts: PortRange;
  readonly encryption: readonly EncryptionRule[];
  readonly audit?: AuditBackend | undefined;
}

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

/** As the installer of every preset sets them. */
export const USUAL_SETTINGS: ServerSettings = {
  admissionPlugins,
  webhookTypes: ['mutating', 'validating'],
  podSecurity: NO_SETTINGS,
  authorizationModes: ['Node', 'RBAC'],
  allowsAnonymous: true,
  acceptsCertificates: true,
  acceptsBootstrapTokens: true,
  staticTokens: new Map(),
  issuer: ISSUER,
  serviceRange: '10.96.0.0/16',
  nodePorts: { first: 30_000, last: 32_767 },
  encryption: [],
};
