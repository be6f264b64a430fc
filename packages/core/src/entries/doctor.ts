// The public surface of @inorder/core/doctor.
export { diagnose, type Diagnosis, readMigrationStatus } from '../operate/doctor/diagnose.ts'
export type { DiagnoseLimits, DiagnoseOptions, InboxUse, RoleUse } from '../operate/doctor/diagnose-options.ts'
export { type CheckFinding, type CheckId, checkIds, type Fix, type Severity } from '../operate/doctor/finding.ts'
export type { MigrationStatus } from '../operate/doctor/judge-version.ts'
export type { Evidence } from '../operate/health/problem.ts'
