// The classes and enums of VS Code's API that hold values. They are those of the page.
export * from '../../page/values/api-values.ts';
export * from '../../page/values/debug-values.ts';
