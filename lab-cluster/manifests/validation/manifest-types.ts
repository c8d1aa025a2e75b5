// The result of reading a YAML file: its documents and problems, as plain data with offsets into the text.
import type { CatalogFor, TypeName } from '../../api/custom/catalog-for.ts';
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import type { Outcome } from '../application/model-types.ts';
import type { ErrorRule } from './error-rules.ts';
import type { Range } from './field-ranges.ts';

/** A replacement of [start, end) by `text`. */
export interface TextChange {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export interface Fix {
  readonly title: string;
  readonly changes: readonly TextChange[];
  /** It only hides the problem, or it is a guess, so Auto Fix must not choose it. */
  readonly isLastResort?: boolean;
  /**
   * It keeps every value, and the author can have meant nothing else. Fix All applies it, if it is the problem's first
   * fix.
   */
  readonly isCertain?: boolean;
}

export interface Problem {
  readonly start: number;
  readonly end: number;
  readonly severity: 'error' | 'warning' | 'information';
  /** The full text, which names the field. Programs that read the output of `kubelab check` rely on it. */
  readonly message: string;
  /** What is wrong and how to repair it, in plain words. Users see it first. Absent if `message` already says that. */
  readonly explanation?: string;
  /** What the API server or kubectl says about an explained problem, one message on each line. */
  readonly original?: string;
  /** The field in Kubernetes' notation, the type of the YAML error, or the name of a warning about the application. */
  readonly code: string;
  /** Absent if `code` tells it. */
  readonly rule?: ErrorRule;
  /** For the rule `no-schema`: the apiVersion and the kind, with a space between them. */
  readonly subject?: string;
  /** For the rule `no-schema`: its group has a kind with a similar name. */
  readonly isNearMiss?: true;
  readonly fixes: readonly Fix[];
  /** It is about a manifest that may be right, but cannot be checked. */
  readonly isUnchecked?: boolean;
  /** Only a warning about the application has one. */
  readonly outcome?: Outcome;
}

/** One Kubernetes document of a file. */
export interface ManifestOutline {
  /** Start of the first field, where the editor shows the CodeLenses. */
  readonly start: number;
  readonly end: number;
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** A Helm template cannot be applied before it is rendered. */
  readonly isTemplate: boolean;
  /** Whether the document could be parsed. Only then can it be applied. */
  readonly isReadable: boolean;
  /** For `kind: List`: the number of objects in it. */
  readonly items: number;
  /** How this kind is simplified compared with Kubernetes. Empty if it is not. */
  readonly note: string;
  /** The project that a cluster must have, if only a bundled schema describes the kind. */
  readonly needs?: string;
  /** The types in the document that need a CustomResourceDefinition. Absent if there are none. */
  readonly customTypes?: readonly TypeName[];
}

export interface Reading {
  /** It was read with made-up values in their place. */
  readonly hasPlaceholders?: true;
  readonly documents: readonly ManifestOutline[];
  readonly problems: readonly Problem[];
}

/** Checks one object with the API server's rules. */
export type CheckObject = (object: unknown, catalogFor: CatalogFor) => readonly ManifestProblem[];

export interface SyntaxAdvice extends Pick<Problem, 'message' | 'explanation'> {
  /** The range to underline. Absent: the first word of the line. */
  readonly range?: Range;
  readonly fixes: readonly Fix[];
}

/**
 * The editor skips what is slow to read or may belong to another tool. `kubelab check` reads all that may be a
 * manifest.
 */
export type Purpose = 'editor' | 'command';
