// Earlier releases exported these from `@inorder/core`, and their programs still compile.

export {
  /** @deprecated Import it from `@inorder/core/adapter`. */
  awaited,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  checkOptions,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  choiceOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type ClientOptionRule,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type ClientOptionTable,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  coalesce,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type CoalesceOptions,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  credentialsError,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type FirstAbort,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  firstAbort,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  flagOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  functionOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  innermostCause,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  listOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  nameOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  notify,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  numberOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  objectOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  optionProblems,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type OptionRule,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type OptionTable,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  orAbort,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  reconnectPauseMs,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  refuseProblems,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  required,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  routing,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  sortClientOptions,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type SortedClientOptions,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  type Submit,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  syncFunctionOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  syncResult,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  textOption,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  urlProblem,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  warnOfIgnored,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  warnOnce,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  wireHeaders,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  withFallback,
  /** @deprecated Import it from `@inorder/core/adapter`. */
  withoutPromise,
} from './adapter.ts'
