// The public surface of @inorder/core/doctor.
export { diagnose, type Diagnosis, readMigrationStatus } from './diagnose.ts'
export type { DiagnoseLimits, DiagnoseOptions, InboxUse, RoleUse } from './diagnose-options.ts'
export { type CheckFinding, type CheckId, checkIds, type Fix, type Severity } from './finding.ts'
export type { MigrationStatus } from './judge-version.ts'
export type { Evidence } from '../health/problem.ts'
