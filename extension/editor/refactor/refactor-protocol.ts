// The requests to the manifest worker about references, renames, the Secrets of a file, and clean manifests.
import type { CustomResourceDefinition, KubeObject } from '../../../lab-cluster/index.ts';
import type { TextChange } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import type { Place, Renaming } from '../../../lab-cluster/manifests/validation/references/reference-types.ts';
import type { WrittenSecret } from '../../../lab-cluster/manifests/validation/saving/written-secrets.ts';

export interface FileText {
  readonly file: string;
  readonly text: string;
}

export interface NameQuestion extends FileText {
  readonly offset: number;
  /** The namespace of objects that name none. */
  readonly namespace: string;
  /** Whether the manifests of the workspace count, which the worker has already. */
  readonly isInWorkspace: boolean;
  /** Further files that count: those that Git ignores, or those beside a file outside the workspace. */
  readonly others: readonly FileText[];
}

export interface RefactorMethods {
  references: { params: NameQuestion; result: readonly (Place & { readonly isDeclaration: boolean })[] };
  renamable: {
    params: FileText & { readonly offset: number };
    result: (Place & { readonly name: string }) | { readonly problem: string };
  };
  rename: { params: NameQuestion & { readonly name: string }; result: Renaming };
  secretsIn: { params: { readonly text: string }; result: readonly WrittenSecret[] };
  /**
   * `index` counts the Secrets of the text. Without `encoded`, the key is removed. A text says why there is no change.
   */
  changeSecret: {
    params: {
      readonly text: string;
      readonly index: number;
      readonly key: string;
      readonly encoded: string | undefined;
    };
    result: TextChange | string;
  };
  /** A custom resource needs its definition, which has its defaults. */
  cleanManifest: {
    params: { readonly object: KubeObject; readonly definitions: readonly CustomResourceDefinition[] };
    result: string;
  };
}
