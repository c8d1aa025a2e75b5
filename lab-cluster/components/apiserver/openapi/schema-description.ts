// Types for the schemas in an OpenAPI document.

export type Dialect = 'v2' | 'v3';
export type Schema = Readonly<Record<string, unknown>>;

export type Describe = (dialect: Dialect, ref: (name: string) => string) => Schema;
