// The public surface of @inorder/core/doctor.
export { diagnose, type Diagnosis } from '../operate/doctor/diagnose.ts'
export type { DiagnoseLimits, DiagnoseOptions, InboxUse, RoleUse } from '../operate/doctor/diagnose-options.ts'
export type { CheckFinding, CheckId, Fix, Severity } from '../operate/doctor/finding.ts'
export type { Evidence } from '../operate/health/problem.ts'
