// What an application expects of its cluster, and what the simulation uses in its place. Plain data.
import type { IngressController } from '../../../api/networking/ingress/controllers.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { FieldEdit, ObjectName } from '../../application/model-types.ts';

/**
 * Something that the cluster must already have. A `kind` in lower case, such as `node label`, is no object.
 * The name of a default class is empty.
 */
export interface Need extends ObjectName {
  readonly neededBy: readonly Use[];
  /** Of a Secret or a ConfigMap. */
  readonly keys?: readonly string[] | undefined;
  /** The object from which a real cluster makes it, such as an ExternalSecret. A SOPS file has the kind `SOPS file`. */
  readonly madeFrom?: ObjectName | undefined;
  /** The name is probably wrong, because the files are complete and have only these Services in its namespace. */
  readonly doubt?: { readonly services: readonly string[] } | undefined;
  /**
   * The config says that the cluster has it, with these keys. The entry `true` also covers keys that it doesn't name.
   */
  readonly confirmed?: { readonly keys: readonly string[]; readonly coversOtherKeys: boolean };
  /** The config doesn't confirm it, but confirms this similar name. */
  readonly meant?: string;
  readonly standIn: StandIn;
}

export interface Use {
  readonly object: KubeObject;
  readonly path: Path;
  /** The changes that make this object use the stand-in. */
  readonly edits?: readonly FieldEdit[] | undefined;
}

export interface StandIn {
  /** How it behaves, to follow "a stand-in": `with made-up values`. */
  readonly behaviour?: string;
  /** A program may fail on its content. */
  readonly isInvented?: boolean;
  /** In a trial, it takes the place of the cluster's own StorageClass. */
  readonly isKinder?: true;
  readonly manifests?: readonly StandInManifest[];
  readonly addOn?: IngressController['name'] | 'gatewayKinds' | 'gatewayController';
  readonly label?: readonly [key: string, value: string];
}

export interface StandInManifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string | undefined;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
}

/** A need as the editor offers it. */
export interface OfferedNeed extends ObjectName {
  readonly line: string;
  /** Set if the stand-in is the ingress controller that the files ask for, or if they name none. */
  readonly controller?: Pick<IngressController, 'name' | 'caveat'>;
}
