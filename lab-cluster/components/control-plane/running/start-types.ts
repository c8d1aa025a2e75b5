// What the programs of the control plane find in their flags and files.
import type { Sim } from '../../../base/sim/sim.ts';
import type { ServerSettings } from '../../apiserver/server-settings.ts';
import type { EncryptionRule } from '../../apiserver/storage/encryption.ts';
import type { Controller, PodRanges } from '../../controllers/define-controller.ts';
import type { ComponentContainer, ComponentSocket } from '../../node/runtime/component-types.ts';
import type { ClientSettings } from './api-connection.ts';
import type { EtcdKeys, EtcdServing } from './etcd-connection.ts';
import type { OpenedFile } from './program-files.ts';

export interface StartPlace {
  readonly sim: Sim;
  readonly container: Pick<ComponentContainer, 'argv' | 'variable' | 'mounted' | 'print'>;
  /** Undefined if the container has no such file. */
  readonly open: (path: string) => OpenedFile | undefined;
  /** The same for the files of the machine. */
  readonly openOnHost: (path: string) => OpenedFile | undefined;
  /** Only for a program on the user's computer: opens a real file, and returns a function that appends a line. */
  readonly openLog?: (path: string) => (line: string) => void;
  /** The command line that the installer writes for this program on this machine. */
  readonly installedArgv: readonly string[];
}

/** The program ends at its start. */
export interface Refusal {
  readonly lines: readonly string[];
  readonly exitCode: number;
  /** The error without the frame of the log. */
  readonly problem: string;
}

export interface Started {
  readonly sockets: readonly ComponentSocket[];
  readonly notSimulated: readonly string[];
}

export interface EtcdStart extends Started {
  readonly serving: EtcdServing;
}

export interface ApiServerStart extends Started {
  readonly settings: ServerSettings;
  readonly certificate: OpenedFile | undefined;
  readonly clientAuthorities: OpenedFile | undefined;
  readonly etcdServers: readonly string[];
  readonly etcdKeys: EtcdKeys;
  /** Reads the file again. Undefined if it has a mistake now. */
  readonly reloadEncryption?: (() => readonly EncryptionRule[] | undefined) | undefined;
}

export interface ControllerManagerStart extends Started {
  readonly client: ClientSettings;
  readonly controllers: readonly Controller[];
  readonly podRanges?: PodRanges | undefined;
  /** The text of --root-ca-file, unless it holds only the cluster's own authority. */
  readonly rootCertificate?: string | undefined;
}

export interface SchedulerStart extends Started {
  readonly client: ClientSettings;
  /** The text of --config. */
  readonly configuration?: string | undefined;
}
