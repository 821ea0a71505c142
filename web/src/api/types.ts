// Made by `npm run types` from the OpenAPI document. Do not edit.

export type About = "result" | "roll"

export type AcceptLink = {
  authorization_code: string
  state: string
}

export type AcceptMember = {
  accepts?: boolean
  person_id: string
}

export type Account = {
  account_id: string
  community: string | null
  department: string | null
  display_name: string
  further_grids?: string[]
  grid: string | null
  roles: string[]
  shared_phone?: boolean
}

export type AccountAction = "changed" | "closed" | "identity_linked" | "identity_removed" | "invited" | "opened" | "password_changed" | "password_set" | "second_factor_removed" | "second_factor_set" | "took_over"

export type AccountEntry = {
  action: AccountAction
  appointments?: Appointment[] | null
  at: string
  by: string
  other?: string | null
}

export type AccountHistory = {
  items: AccountEntry[]
}

export type AccountInvited = {
  account: StaffAccount
  invitation: InvitationIssued
}

export type AccountState = "active" | "closed" | "invited"

export type Accounts = {
  budget_fen: number
  community: string
  due_fen: number
  funds: FundStatement[]
  items: LedgerLine[]
  next_cursor: string | null
  on_time_fen: number
  party_fen: number
  tasks: TaskMoney[]
  year: number
}

export type Action = {
  category: string
  due_on?: string | null
  grid: string
  text: string
}

export type AddEvidence = {
  evidence?: string[]
}

export type AddNote = {
  text: string
  to?: string | null
}

export type AddWork = {
  items: WorkItem[]
}

export type AdmitTopic = {
  reason: string
  subject?: string | null
}

export type AdoptResolution = {
  due_on: string
  lead: string
  text: string
}

export type Affected = {
  code: string
  figure: Name
  since: string
}

export type Agenda = {
  meetings: MeetingView[]
  waiting: AgendaItem[]
}

export type AgendaItem = {
  case_id: string
  category: string
  community: string
  due_on: string | null
  escalated_at: string
  excerpt?: string | null
  item_id: string
  lead: string | null
  meeting_id: string | null
  number: string
  outcome: string | null
  resolution_id: string | null
  text: string | null
}

export type AgendaPoint = {
  question: string
  topic_id?: string | null
  topic_subject?: string | null
}

export type AgreeWatch = {
  about: string
  hour: number
  kin_phone?: string | null
  neighbours: string[]
  person_id: string
  signed: boolean
  weekdays: number[]
}

export type AgreementReceipt = {
  agreement_id: string
  state: AgreementState
}

export type AgreementState = "draft" | "ended" | "renewed" | "running"

export type AgreementView = {
  agreement_id: string
  contact: string | null
  days_left: number | null
  ends_on: string
  part_time_seat: boolean
  pledges: PledgeView[]
  reason: string | null
  starts_on: string
  state: AgreementState
  unit: string
}

export type Agreements = {
  community: string
  due: number
  items: AgreementView[]
  kept: number
}

export type Announce = {
  danger?: boolean
  places: string[]
  text: string
}

export type AnnouncementPreview = {
  households: number
  not_before: string | null
  persons: number
  sms: string | null
  unreached: number
  wechat: string | null
}

export type AnnouncementReceipt = {
  announcement_id: string
  persons: number
}

export type AnnouncementView = {
  announcement_id: string
  danger: boolean
  ended_at: string | null
  ending: string | null
  made_at: string
  persons: number
  places: Name[]
  text: string
}

export type Announcements = {
  items: AnnouncementView[]
}

export type AnswerAssemblyObjection = {
  answer: string
  upheld?: boolean
}

export type AnswerDataRequest = {
  agreed: boolean
  answer?: string
}

export type AnswerObjection = {
  reason: string
  upheld: boolean
}

export type AnswerOpinion = {
  answer: "adopted" | "partly" | "no"
  reason: string
}

export type AnswerQuestion = {
  evidence?: string[]
  text?: string
}

export type AnswerView = {
  code?: string | null
  in_reply_to: string
  order_id?: string | null
  state?: string | null
}

export type Answered = "adopted" | "no" | "partly"

export type AnsweredObjection = {
  about: About
  answered_at: string | null
  due_at: string | null
  objection_id: string
  raised_at: string
  reason: string | null
  upheld: boolean | null
}

export type Appointment = {
  community?: string | null
  department?: string | null
  first_day?: string | null
  grid?: string | null
  last_day?: string | null
  roles: Role[]
}

export type AppointmentGiven = {
  community?: string | null
  department?: string | null
  first_day?: string | null
  grid?: string | null
  last_day?: string | null
  roles: ("resident" | "grid_worker" | "clerk" | "hotline" | "committee" | "dispatcher" | "department" | "archivist" | "inspector" | "operator")[]
}

export type Approvals = {
  asked: OrderPage
  redirect: OrderPage
}

export type ApproveReorganisation = {
  document: string
  opinions: string
}

export type AskAboutOwnData = {
  kind: "correction" | "deletion"
  text?: string
}

export type AskExtension = {
  days: number
  statement_id?: string
  statement_sha256?: string
  text?: string
}

export type AskFloor = {
  registration_id: string
}

export type AskForHelp = {
  about: string
  on: string
  place?: string | null
}

export type AskReporter = {
  question: string
}

export type AskSuspension = {
  reason: "season" | "court" | "hearing" | "budget" | "third_party"
  review_on: string
  statement_id?: string
  statement_sha256?: string
  text?: string
}

export type AssemblyCounts = {
  groups?: number
  m?: number
  n?: number
  reps?: number
}

export type AssemblyObjectionView = {
  answer: string | null
  at: string
  objection_id: string
  text: string
  upheld?: boolean | null
}

export type AssemblyPage = {
  items: AssemblySummary[]
  next_cursor: string | null
}

export type AssemblyReceipt = {
  assembly_id: string
  state: AssemblyState
  version: number
}

export type AssemblyState = "adjourned" | "cancelled" | "certified" | "closed" | "convened" | "open" | "published"

export type AssemblySummary = {
  assembly_id: string
  certifiable_from: string | null
  community: string
  convened_at: string
  held_at: string
  present: number | null
  published_at: string | null
  rule: string
  rule_hash: string
  sitting: number
  state: AssemblyState
  title: string
  venue: string
}

export type AssemblyView = {
  agenda: PointView[]
  assembly_id: string
  certifiable_from: string | null
  community: string
  convened_at: string
  counts: Counts
  held_at: string
  objections: AssemblyObjectionView[]
  present: number | null
  published_at: string | null
  reason: string | null
  rule: string
  rule_hash: string
  sitting: number
  state: AssemblyState
  title: string
  venue: string
  work: WorkView[]
}

export type Attempt = {
  at: string
  channel: Channel
}

export type AttendanceReceipt = {
  meeting_id: string
  quorum: boolean
}

export type Audience = "electors" | "public"

export type Balance = {
  balance_fen: number
  budget_fen: number
  community: string
}

export type Balances = {
  items: Balance[]
  paid_fen: number
  received_fen: number
  year: number
}

export type BallotMode = "open" | "secret"

export type BallotReceipt = {
  entitlement_id: string
  standing: Standing
  vote_id: string
}

export type BindRule = {
  rule: string
}

export type BodyView = {
  code: string
  kind: string
  name_en: string
  name_zh: string
  valid_from: string
}

export type BranchView = {
  name: string
  places: string[]
  unit_id: string
}

export type Bulk = {
  items: BulkItem[]
  step: "classify" | "refuse" | "merge" | "ask" | "archive"
}

export type BulkDone = {
  items: BulkOutcome[]
}

export type BulkItem = {
  case_id: string
  category?: string
  channel?: "court" | "arbitration" | "discipline_inspection" | "petition_office" | "hotline_12345" | "legal_aid"
  co_handlers?: string[]
  expected_version?: number | null
  lead?: string | null
  master?: string
  question?: string
  reason?: "in_court" | "in_arbitration" | "discipline" | "petition_under_way" | "other_district" | "not_public"
}

export type BulkOutcome = {
  case_id: string
  problem?: ProblemDocument | null
  receipt?: CaseReceipt | null
  status: number
}

export type BundleView = {
  audience: Audience
  ballots_root: string
  digest: string
  key: string
  parts: number
  sha256: string
  size_bytes: number
  vote_id: string
}

export type CalendarView = {
  holidays: string[]
  provisional: boolean
  version: string
  working_days: number
  working_hours?: string
  working_weekends: string[]
  year: number
}

export type CallerFound = {
  account_id: string
  grid: string | null
  name: string
}

export type CallerNoted = {
  caller: string
  kept_until: string
}

export type Candidate = {
  account: string
  code: string
  name: string
  nominated_by: "party" | "electors"
  nominators?: string[]
}

export type CandidateView = {
  code: string
  name: string
  nominated_by: NominatedBy
  nominators: number
  withdrawn?: boolean
}

export type Capacity = "interested" | "organisation" | "public" | "specialist"

export type CaseAction = {
  needs?: string[]
  step: string
}

export type CaseMessages = {
  case_id: string
  items: TracedMessage[]
  number: string
  silent: string[]
}

export type CasePage = {
  items: CaseSummary[]
  names?: Record<string, Name>
  next_cursor: string | null
}

export type CaseReceipt = {
  case_id: string
  cycle: number
  danger?: boolean
  number: string
  state: string
  version: number
}

export type CaseSummary = {
  address?: string | null
  attempts?: number
  card?: string | null
  case_id: string
  category: string | null
  community: string
  confidential?: boolean
  cycle: number
  danger?: boolean
  due_at?: string | null
  excerpt?: string
  grid: string
  lead: string | null
  mine?: boolean
  number: string
  picture?: string | null
  preview?: string | null
  provisional?: boolean
  reported_at: string
  state: string
  step: number
  updated_at: string
  urgency: string | null
  version: number
  waits_for?: string | null
}

export type CaseView = {
  actions?: CaseAction[]
  address: string | null
  anonymous: boolean
  answer?: string | null
  attempts?: number
  cancelled_for?: string | null
  card?: string | null
  case_id: string
  category: string | null
  channel: string
  closure?: string | null
  co_handlers: string[]
  community: string
  confidential?: boolean
  cycle: number
  danger?: boolean
  due_at?: string | null
  escalation: number
  evidence: Evidence[]
  grid: string
  kind: string | null
  lawful_channel?: string | null
  lead: string | null
  master_id?: string | null
  mine: boolean
  number: string
  occurred_at: string
  point: Point | null
  provisional?: boolean
  question?: string | null
  redaction?: Redaction | null
  refusal?: string | null
  reopen_until?: string | null
  reported_at: string
  resolved?: boolean | null
  score?: number | null
  seal?: string | null
  split_with?: string[]
  state: string
  step: number
  supporters?: number
  text: string
  tried?: Attempt[]
  updated_at: string
  urgency: string | null
  version: number
  waits_for?: string | null
  withheld?: boolean
}

export type CastBallot = {
  ballot_id: string
  choice: string[]
  entitlement_id: string
  nonce: string
}

export type Categories = {
  items: CategoryView[]
}

export type CategoryView = {
  code: string
  department: string | null
  earlier_names?: EarlierName[]
  kind: string | null
  limit: string | null
  name_en: string
  name_zh: string
  parent: string | null
  photos?: boolean
  small: boolean
  urgency: string | null
  valid_to?: string | null
}

export type Certificate = {
  issued_on: string
  lines: ServiceLine[]
  name: string
  number: string
}

export type CertifiedReceipt = {
  case_id: string
  resolution_id: string
}

export type CertifiedView = {
  case_id: string
  category: string
  due_on?: string | null
  grid: string
  recorded_at: string
  resolution_id: string
  text: string
}

export type CertifiedVote = {
  cases: string[]
  state: string
  version: number
  vote_id: string
}

export type CertifyResolution = {
  category: string
  due_on?: string | null
  grid: string
  text: string
}

export type CertifyVote = {
  items?: WorkItem[]
}

export type ChangeAccount = {
  appointments?: AppointmentGiven[] | null
  display_name?: string | null
}

export type ChangeNotifications = {
  channels: ("wecom" | "wechat" | "sms" | "email" | "webhook")[]
  daily: boolean
  optional: boolean
}

export type ChangedField = {
  after: string | null
  before: string | null
  field: string
}

export type Channel = "app" | "counter" | "door" | "hotline" | "meeting" | "phone" | "web"

export type Chart = {
  district: Name
  items: ChartUnit[]
}

export type ChartUnit = {
  branches: BranchView[]
  centre_hundredths_m2: number
  centre_staff: number
  closing: Name[]
  code: string
  committee_members: number
  coverage: CommunityFigure[]
  ends_on: string | null
  grid_workers: number
  grids: number
  has_representatives: boolean
  name: Name
  secretary: string | null
  street_office: boolean
}

export type CheckIn = {
  code: string
}

export type ClassifyCase = {
  category: string
  co_handlers?: string[]
  lead?: string | null
}

export type CloseAccount = {
  successor?: string | null
  unattended?: boolean
}

export type CoOwner = "disagrees" | "voted"

export type CodeRequest = {
  phone: string
}

export type CodeRequested = {
  expires_at: string
  request_id: string
}

export type CodeSignIn = {
  code: string
  device?: string | null
  id_number_end?: string | null
  person_id?: string | null
  request_id: string
}

export type Colleague = {
  account_id: string
  name: string
  roles: Role[]
}

export type Colleagues = {
  items: Colleague[]
}

export type ColumnRead = {
  heading: string
  read_as: string | null
}

export type CommitmentKind = "errand" | "help" | "pledge" | "promise" | "visit" | "watch"

export type CommitmentReceipt = {
  commitment_id: string
  due_on: string
  state: CommitmentState
}

export type CommitmentState = "ended" | "escalated" | "handed_in" | "kept" | "missed" | "offered" | "open" | "worker_called"

export type CommitmentView = {
  about: string
  address: Name | null
  commitment_id: string
  confidential?: boolean
  due_on: string
  errand: Errand | null
  every_days: number | null
  household: string | null
  kind: CommitmentKind
  lapsed?: boolean
  seen_on: string | null
  state: CommitmentState
}

export type CommunityFigure = {
  denominator: number
  name: string
  numerator: number
}

export type CommunityLife = {
  coverage: Coverage[]
  figures: CommunityFigure[]
  households: number
  listings: Listing[]
}

export type CommunityView = {
  bodies: BodyView[]
  code: string
  groups: GroupView[]
}

export type Comparison = "<=" | ">" | ">="

export type Completion = {
  contact?: ContactRecord
  done_at?: string | null
  evidence?: string[]
  result_id?: string
  result_sha256?: string
  text?: string
}

export type ConsultOnReorganisation = {
  until?: string | null
}

export type ContactCounted = {
  day: string
}

export type ContactRecord = {
  at: string
  channel: string
  note?: string
}

export type ContactView = {
  address: string | null
  channel: DeliveryChannel
}

export type ContextWords = {
  denial: string
  harmless: string
  over: string
  past: string
  possibility: string
  present: string
  recent: string
  topic: string
  urgency: string
}

export type ContextWordsGiven = {
  denial: string
  harmless: string
  over: string
  past: string
  possibility: string
  present: string
  recent: string
  topic: string
  urgency: string
}

export type ConveneAssembly = {
  agenda: AgendaPoint[]
  counts: AssemblyCounts
  held_at: string
  rule: string
  title: string
  venue: string
}

export type ConveneMeeting = {
  held_on: string
  title: string
}

export type Coordinates = "gcj-02" | "wgs-84"

export type CorrectEntry = {
  confidential?: boolean
  heard?: string
  person_id?: string | null
}

export type CorrectHandIn = {
  entitlement_id: string
  instead?: string | null
  reason: string
}

export type CorrectHands = {
  abstain: number
  no: number
  objection_id?: string | null
  present?: number | null
  reason: string
  yes: number
}

export type CorrectNotice = {
  closes_at: string
  confirmed?: boolean
  extended_until?: string | null
  opens_at: string
  reason: string
  text?: string | null
  title?: string | null
}

export type CorrectPerson = {
  address?: string | null
  birthday?: string | null
  died_on?: string | null
  household?: string | null
  id_number?: string | null
  name?: string | null
  phone?: string | null
  reason: string
  relation?: "head" | "spouse" | "child" | "parent" | "grandparent" | "grandchild" | "sibling" | "other" | null
  remove?: ("id_number" | "phone" | "address" | "died_on")[]
  since?: string | null
}

export type CorrectPlace = {
  address?: string | null
  grid?: string | null
  point?: Position | null
  reason: string
}

export type CorrectedHandIn = {
  at: string
  entitlement_id: string
  instead: string | null
  reason: string
}

export type CorrectionPage = {
  items: CorrectionView[]
}

export type CorrectionView = {
  at: string
  corrected_by: string
  earlier: EarlierValue[]
  reason: string
}

export type CountContact = {
  settled: boolean
}

export type CountHands = {
  abstain: number
  due_on: string
  no: number
  owner: string
  text: string
  yes: number
}

export type Counts = {
  N?: number | null
  P_area?: number | null
  P_heads?: number | null
  T_area?: number | null
  T_heads?: number | null
  Y_area?: number | null
  Y_heads?: number | null
  a?: number | null
  g?: number | null
  groups?: number | null
  m?: number | null
  n?: number | null
  owners?: number | null
  p?: number | null
  r?: number | null
  reps?: number | null
  s?: number | null
  y?: number | null
}

export type Coverage = {
  households: number
  kind: FacilityKind
  too_far: string[]
}

export type Credentials = {
  code?: string
  device?: string | null
  login: string
  password: string
}

export type CurrentCase = {
  case_id: string
  category: string | null
  community: string
  department: string | null
  due_at: string | null
  excerpt: string
  grid: string
  number: string
  reported_at: string
  state: string
}

export type CurrentCases = {
  items: CurrentCase[]
  next_cursor: string | null
}

export type DangerRule = {
  category: string | null
  lines: string[]
  name: string
}

export type DangerRuleGiven = {
  category: string | null
  lines: string[]
  name: string
}

export type DangerRules = {
  category: string | null
  context: ContextWords
  examples: boolean
  lists: WordList[]
  misspellings: WordList[]
  rules: DangerRule[]
}

export type DangerRulesGiven = {
  category: string | null
  context: ContextWordsGiven
  examples: boolean
  lists: WordListGiven[]
  misspellings: WordListGiven[]
  rules: DangerRuleGiven[]
}

export type DangerRulesReceipt = {
  version: number
}

export type DangerRulesView = {
  latest: number
  rules: DangerRules
  saved_at: string | null
  version: number
}

export type DangerStatus = "alerted" | "confirmed" | "dismissed" | "suspected"

export type DangerTrial = {
  danger: boolean
  rule: string | null
  words: string | null
}

export type DataRequestItem = {
  asked_at: string
  checked_by: string | null
  kind: DataWish
  name: string
  person_id: string
  request_id: string
  state: DataRequestState
  still_needed: StillNeeded[]
  text: string
}

export type DataRequestList = {
  items: DataRequestItem[]
}

export type DataRequestReceipt = {
  kind: DataWish
  request_id: string
  state: DataRequestState
}

export type DataRequestState = "checked" | "declined" | "done" | "open"

export type DataRequestView = {
  answer?: string | null
  answered_at?: string | null
  asked_at: string
  kind: DataWish
  request_id: string
  state: DataRequestState
  text: string
}

export type DataWish = "correction" | "deletion"

export type DayWritten = {
  cases: number
  entries: number
  kept: number
  visits: number
}

export type DeadlineView = {
  calendar_version: string
  cycle: number
  due_at: string
  order_id: string
  party: string
  provisional?: boolean
  reason: string
  recorded_at: string
}

export type DecisionAction = {
  lacks?: DecisionLack[]
  not_before?: string | null
  rules?: string[]
  step: string
}

export type DecisionLack = {
  code: string
  needed?: number | null
  there?: number | null
}

export type DecisionRule = {
  code: string
  demand: Inequality[]
  effective_from: string
  electorates: Electorate[]
  name_en: string
  name_zh: string
  notice_days: number
  objection_days: number
  passes_if: Inequality[]
  proxies: number
  publication_days: number
  roll_days: number
  ruling_days: number
  set: string
  sources: string[]
  subject: Subject
  valid_if: Inequality[]
}

export type DecisionRules = {
  items: RuleView[]
  on: string
}

export type DeclineItem = {
  reason: string
}

export type DeclineTopic = {
  reason: string
}

export type DefineCategory = {
  closed?: boolean | null
  code: string
  department?: string | null
  kind?: "E" | "C" | "S" | "D" | null
  limit?: string | null
  name_en?: string | null
  name_zh?: string | null
  on: string
  photos?: boolean | null
  small?: boolean | null
  urgency?: "U" | "N" | "X" | "M" | "P" | null
}

export type DefineDepartment = {
  code: string
  name_en?: string | null
  name_zh?: string | null
  on: string
}

export type DefinePlace = {
  closed?: boolean | null
  code: string
  name_en?: string | null
  name_zh?: string | null
  on: string
  parent?: string | null
  point?: Position | null
  successor?: string | null
  tier?: "district" | "community" | "grid" | "building" | "doorway" | "household" | null
}

export type DeliveryChannel = "email" | "sms" | "webhook" | "wechat" | "wecom"

export type Demand = {
  decided_by: string
  inequalities: Judged[]
  met: boolean
}

export type DemoLogin = {
  display_name: string
  login: string
  password: string
  role: string
}

export type DemoLogins = {
  items: DemoLogin[]
}

export type DenyExtension = {
  reason: string
}

export type DenySuspension = {
  reason: string
}

export type DepartmentOrder = {
  actions?: OrderAction[]
  address?: string | null
  again?: number
  asked?: RequestView | null
  card?: string | null
  case: CaseView | null
  case_id: string
  category: string
  co_handlers: string[]
  community: string
  completed_at: string | null
  cycle: number
  danger?: boolean
  denied_text?: string | null
  department: string
  designated?: boolean
  due_at?: string | null
  ending?: EndingView | null
  evidence: Evidence[]
  excerpt?: string | null
  grid: string
  kind: string
  number: string
  offered_at: string
  order_id: string
  parts?: PartView[]
  picture?: string | null
  preview?: string | null
  provisional?: boolean
  result_id: string | null
  result_text: string | null
  review_on?: string | null
  sandbox?: boolean
  signed_at: string | null
  state: string
  urgency: string
  version: number
}

export type DepartmentQueue = {
  code: string
  consumers: number
  messages: number
  unread_since: string | null
}

export type DepartmentView = {
  code: string
  earlier_names?: EarlierName[]
  former: string
  name_en: string
  name_zh: string
}

export type Departments = {
  items: DepartmentView[]
}

export type Desk = "approvals" | "archive" | "checks" | "conference" | "handed_over" | "orders" | "triage" | "visits"

export type DeskCount = {
  desk: Desk
  late: number
  oldest: string | null
  waiting: number
}

export type DeskCounts = {
  items: DeskCount[]
}

export type DeviceSession = {
  created_at: string
  current: boolean
  device: string | null
  expires_at: string
  session_id: string
  used_at: string
}

export type DeviceSessions = {
  items: DeviceSession[]
}

export type DiaryEntryView = {
  address: Name | null
  at: string
  by: string
  case_id: string | null
  confidential?: boolean
  correctable?: boolean
  corrected_at: string | null
  earlier?: EntryVersionView[]
  entry_id: string
  heard: string
  household: string | null
  met: Met | null
  mine?: boolean
  promise: string | null
  promise_by: string | null
  speaker?: Dweller | null
}

export type DiaryPage = {
  items: DiaryEntryView[]
  next_cursor: string | null
}

export type DiaryReceipt = {
  entry_id: string
}

export type Directory = {
  items: Listing[]
}

export type Disk = {
  code: string
  free_bytes: number
}

export type DispatchHearing = {
  actions: Action[]
}

export type DispatchPoint = {
  actions: Action[]
  further?: boolean
}

export type Doorstep = {
  code: string
  grid: string
  name_en: string
  name_zh: string
  visits?: string | null
}

export type Doorsteps = {
  items: Doorstep[]
}

export type DraftAgreement = {
  contact: string
  ends_on: string
  part_time_seat?: boolean
  pledges: Pledge[]
  renews?: string | null
  starts_on: string
  unit: string
}

export type DraftHearing = {
  notice_days?: number
  seats: number
  speech_minutes?: number
  title: string
  topic_id: string
}

export type DraftReorganisation = {
  effective_on: string
  plan?: ReorganisationPlanGiven | null
  title: string
  undoes?: string | null
}

export type DraftVote = {
  important?: boolean
  mode: "open" | "secret"
  place: string
  repeats?: string | null
  roll_kind: "adults" | "households" | "owners"
  run_off_of?: string | null
  seats?: number | null
  subject?: "question" | "election" | "run_off" | "recall"
  text: string
  title: string
  topic_id?: string | null
  topic_subject?: string | null
}

export type Draw = {
  draw_source: string
  hearing_id: string
  panel: string[]
  public_value: string | null
  registration_until: string
  registrations: DrawnRegistration[]
  seats: number
  seed: string | null
  sitting: number
}

export type DrawnRegistration = {
  capacity: Capacity
  id: string
}

export type Dweller = {
  age: number
  name: string
  person_id: string
  relation?: Relation | null
}

export type EarlierCase = {
  case_id: string
  category: string | null
  excerpt: string
  number: string
  reported_at: string
  state: string
}

export type EarlierCases = {
  place: EarlierCase[]
  reporter: EarlierCase[] | null
}

export type EarlierCount = {
  counted_at: string
  digest?: string | null
  elected?: Elected | null
  outcome?: Outcome | null
  totals?: Totals | null
}

export type EarlierHands = {
  abstain: number
  corrected_at: string
  decided_by: string
  no: number
  objection_id?: string | null
  passed: boolean
  present: number
  reason: string
  yes: number
}

export type EarlierMinutes = {
  refused_to_sign: number
  replaced_at: string
  sha256: string
  signed: number
  text: string
}

export type EarlierName = {
  name_en: string
  name_zh: string
  until: string
}

export type EarlierNotice = {
  closes_at: string
  extended_until?: string | null
  opens_at: string
  text: string
  title: string
}

export type EarlierValue = {
  field: string
  value: string | null
}

export type EditDraft = {
  important?: boolean
  mode: "open" | "secret"
  place: string
  repeats?: string | null
  roll_kind: "adults" | "households" | "owners"
  run_off_of?: string | null
  seats?: number | null
  subject?: "question" | "election" | "run_off" | "recall"
  text: string
  title: string
  topic_id?: string | null
  topic_subject?: string | null
}

export type EditHearing = {
  notice_days?: number
  seats: number
  speech_minutes?: number
  title: string
}

export type EditReorganisation = {
  effective_on: string
  plan: ReorganisationPlanGiven
  title: string
}

export type Effects = {
  places: PlaceMove[]
  premises: PremisesChange[]
  staff_to_district: number
  units: UnitChange[]
}

export type Elected = {
  candidates: Record<string, Outcome>
  decided_by: string
  elected: string[]
  tied: string[]
  vacant: number
  valid: boolean
}

export type ElectedBody = "committee" | "representatives"

export type ElectionRecord = {
  body: ElectedBody
  community: string
  document?: string | null
  elected_on?: string | null
}

export type Electorate = "adults" | "delegates" | "households" | "owners" | "representatives"

export type Encoding = "gb18030" | "utf-8"

export type EndAgreement = {
  reason: string
}

export type EndAnnouncement = {
  text: string
}

export type EndCommitment = {
  reason: string
}

export type EndedWatch = {
  address: Name
  commitment_id: string
  ended_at: string
  ending: WatchEnding | null
  reason: string | null
}

export type Ending = {
  heir: string
  place: string
}

export type EndingGiven = {
  heir: string
  place: string
}

export type EndingView = {
  at: string
  legal_basis?: string | null
  suggested?: string | null
  text?: string | null
}

export type EnterSlip = {
  choice: string[]
  entitlement_id?: string | null
  number?: number | null
  scan_sha256: string
}

export type Entered = {
  choice: string[]
  scan_sha256: string
}

export type EntitlementView = {
  area_hundredths_m2: number
  by_mandate: boolean
  co_owner?: CoOwner | null
  entitlement_id: string
  participated: boolean
}

export type Entitlements = {
  items: EntitlementView[]
  vote_id: string
}

export type EntryKind = "arrival" | "budget" | "reorganisation" | "return" | "spending"

export type EntryList = {
  items: EntryView[]
}

export type EntryVersionView = {
  confidential: boolean
  corrected_at: string
  corrected_by: string
  heard: string
  speaker: Dweller | null
}

export type EntryView = {
  basis: string
  code: string
  departments: string[]
  name_en: string
  name_zh: string
}

export type Errand = {
  copies: string[]
  deputy: string
  office?: string | null
  originals: string[]
  scope: string
}

export type Evidence = {
  kind: MediaKind
  media_id: string
  sha256: string
}

export type EvidenceFile = {
  cycle: number
  duration_ms?: number | null
  expires_at?: string | null
  height?: number | null
  kind: string
  media_id: string
  mime?: string | null
  poster_url?: string | null
  sha256: string
  size_bytes?: number | null
  stage: string
  url?: string | null
  width?: number | null
}

export type EvidenceFiles = {
  exactly: boolean
  items: EvidenceFile[]
}

export type ExcusePart = {
  reason: string
}

export type ExportReceipt = {
  export_id: string
  state: ExportState
}

export type ExportState = "queued" | "ready" | "running" | "too_large"

export type ExportView = {
  chunks: number
  encoding: Encoding
  expires_at: string
  export_id: string
  requested_at: string
  rows: number
  sha256: string | null
  size_bytes: number
  state: ExportState
}

export type Facility = {
  hours: string
  kind: FacilityKind
  point: Point
  step_free: boolean
}

export type FacilityGiven = {
  hours: string
  kind: "shop" | "market" | "breakfast" | "pharmacy" | "clinic" | "repair" | "parcels"
  point: Position
  step_free: boolean
}

export type FacilityKind = "breakfast" | "clinic" | "market" | "parcels" | "pharmacy" | "repair" | "shop"

export type FailCheck = {
  afar_reason?: string | null
  done_at?: string | null
  evidence?: string[]
  point?: Position | null
  reason: string
}

export type FigureCase = {
  case_id: string
  day: string
  denominator: number
  number: string
  numerator: number
}

export type FigureCases = {
  denominator_of: string[]
  figure: string
  group: string
  items: FigureCase[]
  next_cursor: string | null
  numerator_of: string[]
  scope: string
}

export type FigureView = {
  denominator: number
  figure: string
  numerator: number
  value: string | null
}

export type Figures = {
  at: string
  groups: GroupFigures[]
  provisional: boolean
  scope: string
  since: string
  until: string
  working_days: number
}

export type FinishErrand = {
  signed: boolean
}

export type FollowUpNote = {
  at: string
  text: string
}

export type FoundTeam = {
  name: string
}

export type Founding = {
  code: string
  community?: string | null
  name_en: string
  name_zh: string
  street_office?: boolean
}

export type FoundingGiven = {
  code: string
  community?: string | null
  name_en: string
  name_zh: string
  street_office?: boolean
}

export type Fund = "party" | "task" | "work"

export type FundStatement = {
  closing_fen: number
  fund: Fund
  opening_fen: number
  paid_fen: number
  received_fen: number
}

export type FundsChange = {
  after_fen: number
  before_fen: number
  community: string
}

export type GiveFloor = {
  registration_id: string
}

export type GiveMandate = {
  giver: string
  giver_name: string
  holder: string
  holder_name: string
  sha256: string
}

export type GiveNotice = {
  closes_at: string
  confirmed?: boolean
  extended_until?: string | null
  opens_at: string
}

export type GrantBudget = {
  amount_fen: number
  community: string
  document: string
  party_percent?: number
}

export type GrantSuspension = {
  review_on: string
}

export type GridLedger = {
  households: Record<string, Dweller[]>
}

export type GridView = {
  code: string
  community: string
  in_charge: InCharge[]
  name_en: string
  name_zh: string
}

export type Grids = {
  items: GridView[]
}

export type GroupCount = {
  group: string
  late: number
  open: number
  today: number
}

export type GroupFigures = {
  figures: FigureView[]
  group: string
}

export type GroupView = {
  code: string
  households: number
  name_en: string
  name_zh: string
}

export type GroupWork = {
  closed: number
  group: string
  late: number
  open: number
  reported: number
}

export type HandInErrand = {
  office: string
}

export type HandInPaper = {
  channel: "paper" | "counter"
  entitlement_id: string
}

export type HandInReceipt = {
  channel: PaperChannel
  entitlement_id: string
  vote_id: string
}

export type HandInResult = {
  contact: ContactRecord
  evidence?: string[]
  text: string
}

export type HandInStatement = {
  kind: "return" | "extension" | "suspension"
  legal_basis?: string
  text: string
}

export type HandOut = {
  reason: string
}

export type HandOutReceipt = {
  handed_out: number
  vote_id: string
}

export type Handling = {
  at: string | null
  reason: Name | null
  service: string
  state: Progress
  tries: number
}

export type HandoverItem = {
  day?: string | null
  giver?: string | null
  heir: string
  kind: HandoverKind
  place: string
  taker?: string | null
}

export type HandoverKind = "account" | "archive" | "books" | "certificate" | "debts" | "keys" | "seal"

export type Health = {
  checks: Record<string, boolean>
  status: string
}

export type HearingActions = {
  actions: DecisionAction[]
  draft?: HearingDraft | null
  hearing_id: string
  next: string | null
  state: HearingState
  steps: HearingStep[]
  title: string
}

export type HearingDraft = {
  notice_days: number
  seats: number
  speech_minutes: number
}

export type HearingPage = {
  items: HearingSummary[]
  next_cursor: string | null
}

export type HearingReceipt = {
  hearing_id: string
  state: HearingState
  version: number
}

export type HearingState = "adjourned" | "archived" | "cancelled" | "check_in" | "closed" | "dispatched" | "draft" | "follow_up" | "minutes_signed" | "no_action" | "noticed" | "open" | "registration" | "report_published" | "seats_locked" | "to_assembly"

export type HearingStep = {
  at: string
  state: HearingState
  step: string
}

export type HearingSummary = {
  community: string
  hearing_id: string
  held_at: string | null
  noticed_at: string | null
  present: number
  registered: number
  registration_until: string | null
  seats: number
  sitting: number
  state: HearingState
  title: string
  topic_id: string
  venue: string
}

export type HearingView = {
  community: string
  draw_source: string
  earlier_minutes?: EarlierMinutes[]
  evidence: Evidence[]
  follow_up: FollowUpNote[]
  hearing_id: string
  held_at: string | null
  led_to: HearingState | null
  minutes: string | null
  minutes_sha256: string | null
  noticed_at: string | null
  opinions: OpinionView[]
  panel: number
  present: number
  reason: string | null
  refused_to_sign: number
  registered: number
  registration_until: string | null
  report: string | null
  seats: number
  signed: number
  signed_at_window?: number
  sitting: number
  speech_minutes: number
  speeches: SpeechView[]
  state: HearingState
  title: string
  topic_id: string
  venue: string
  work: WorkView[]
}

export type HelpView = {
  about: string
  address: Name | null
  commitment_id: string
  joined: boolean
  on: string
  own: boolean
  state: CommitmentState
  team_id: string | null
  unaccepted?: string[]
  volunteers: Dweller[]
}

export type HoldView = {
  held_by: string | null
  until: string | null
}

export type HomeLedger = {
  items: Dweller[]
}

export type HomeNote = {
  at: string
  text: string
}

export type HomeOfPerson = {
  address: Name
  household: string
  relation: Relation
  since: string
  until: string | null
}

export type HomeSearch = {
  address: string
}

export type HomeView = {
  code: string
  name_en: string
  name_zh: string
  residents: number | null
  tier: Tier
}

export type Homes = {
  items: HomeView[]
  more: boolean
}

export type IdentityProviderView = {
  name: string | null
}

export type ImportKind = "persons" | "units"

export type ImportReceipt = {
  import_id: string
  rows: number
  state: ImportState
}

export type ImportReport = {
  columns?: ColumnRead[]
  corrected?: number
  faults: RowFault[]
  kind: string
  known: number
  new: number
  passed_over?: number[]
  rows: number
}

export type ImportState = "checking" | "done" | "failed" | "queued" | "refused" | "writing"

export type ImportView = {
  columns: ColumnRead[]
  corrected: number
  dry_run: boolean
  expires_at: string
  faults: RowFault[]
  faulty: number
  handled: number
  import_id: string
  kind: ImportKind
  known: number
  new: number
  passed_over: number[]
  requested_at: string
  rows: number
  state: ImportState
}

export type InCharge = {
  account_id: string
  first_day?: string | null
  last_day?: string | null
  name: string
  stands_in?: boolean
}

export type Inequality = {
  left: Term
  op: Comparison
  right: Term
}

export type InvitationAccepted = {
  display_name: string
  login: string
}

export type InvitationAddress = {
  email?: string
  remove_second_factor?: boolean
}

export type InvitationIssued = {
  expires_at: string
  link: string | null
  qr: string | null
}

export type JoinTask = {
  joins?: boolean
  person_id?: string | null
}

export type JoinTeam = {
  joins?: boolean
  person_id?: string | null
}

export type JoinedReport = {
  case_id: string
  confidential?: boolean
  number: string
  since: string
}

export type Judged = {
  holds: boolean
  inequality: string
  left: number
  right: number
}

export type Ledger = {
  case_id: string
  items: DeadlineView[]
}

export type LedgerLine = {
  amount_fen: number
  day: string
  document: string | null
  entry_id: string
  fund: Fund
  is_reversed: boolean
  kind: EntryKind
  other: string | null
  payee: string | null
  purpose: string | null
  reverses: string | null
  to_person: boolean
}

export type LedgerReceipt = {
  entry_id: string
}

export type LifeCycleTerms = {
  states: Record<string, Name>
  steps: Record<string, Name>
}

export type LinkBegun = {
  url: string
}

export type Listing = {
  checked_on: string
  community: string
  facility?: Facility | null
  listing_id: string
  name: string
  premises?: Premises | null
  provider?: Provider | null
}

export type ListingReceipt = {
  listing_id: string
}

export type LockSeats = {
  public_value: string
}

export type LogHead = {
  district: string
  key: string
  root: string
  signature: string
  size: number
  time: string
}

export type LogLeaf = {
  case_id: string
  index: number
  seal: string
}

export type LogLeaves = {
  items: LogLeaf[]
  next_index: number | null
}

export type MailState = "accepted" | "failed" | "unknown" | "waiting"

export type MakeExport = {
  category?: string
  community?: string
  encoding?: "utf-8" | "gb18030"
  grid?: string
  language?: "zh" | "en"
  lead?: string
  q?: string
  since?: string
  state?: string
  until?: string
}

export type MakeOffer = {
  as_volunteer?: boolean
  certificate?: string | null
  home?: string | null
  offer: string
  reach: string
}

export type MakeSandboxOrder = {
  category: string
}

export type MandateView = {
  giver: string
  holder: string
}

export type Mandates = {
  items: MandateView[]
  vote_id: string
}

export type MapView = {
  coordinates: Coordinates
  credit: string
  tiles: string | null
}

export type Me = {
  account: Account
  expires_at: string
  kind: string
}

export type MediaKind = "document" | "photo" | "video"

export type MediaPosition = {
  media_id: string
  point: Point | null
  taken_at: string | null
}

export type MediaStored = {
  duration_ms: number | null
  height: number | null
  kind: string
  media_id: string
  mime: string
  sha256: string
  size_bytes: number
  width: number | null
}

export type MeetingReceipt = {
  items: string[]
  meeting_id: string
}

export type MeetingView = {
  certified?: CertifiedView[]
  departments?: string[]
  held_on: string
  items: AgendaItem[]
  meeting_id: string
  members?: number | null
  present?: number | null
  quorum?: boolean | null
  title: string
}

export type MemberOfStaff = {
  account_id: string
  community: string | null
  department: string | null
  grid: string | null
  name: string
  secretary: boolean
}

export type MemberView = {
  accepted: boolean
  person: Dweller
}

export type MergeCase = {
  master: string
}

export type MessagePage = {
  items: MessageView[]
  next_cursor: string | null
  unread: number
}

export type MessageView = {
  at: string
  case_id: string
  message_id: string
  number: string
  read: boolean
  template: string
  text_en: string
  text_zh: string
  vote_id?: string | null
}

export type Met = "declined" | "not_home" | "phoned" | "spoke"

export type MoveAssembly = {
  reason?: string
  step: "open" | "adjourn" | "close" | "publish" | "certify" | "cancel"
}

export type MoveHearing = {
  reason?: string
  step: "open_registration" | "begin_check_in" | "open" | "adjourn" | "pause_speech" | "resume_speech" | "end_speech" | "close" | "complete_minutes" | "to_assembly" | "take_no_action" | "begin_follow_up" | "archive" | "cancel"
}

export type MovePerson = {
  household?: string | null
  on: string
  relation?: "head" | "spouse" | "child" | "parent" | "grandparent" | "grandchild" | "sibling" | "other"
}

export type Movement = {
  at: string
  case_id: string
  category: string | null
  community: string
  step: number
}

export type Moving = {
  place: string
  to: string
}

export type MovingGiven = {
  place: string
  to: string
}

export type Name = {
  en: string
  zh: string
}

export type NameCandidates = {
  candidates?: Candidate[]
  running?: string[]
}

export type NameLeader = {
  person_id: string
}

export type NameSecretary = {
  account_id: string
}

export type NearbyCase = {
  case_id: string
  category: string
  distance_m: number | null
  excerpt: string
  grid?: string
  mine: boolean
  picture?: string | null
  preview?: string | null
  reported_at: string
  state?: string
  supporters: number
}

export type NearbyCases = {
  items: NearbyCase[]
}

export type NewAccount = {
  appointments: AppointmentGiven[]
  display_name: string
  email?: string
  login: string
}

export type NewPassword = {
  password: string
  token: string
}

export type NominatedBy = "electors" | "party"

export type Note = {
  at: string
  by: string
  by_name?: string | null
  note_id: string
  text: string
  to?: string | null
  to_name?: string | null
}

export type NoteCaller = {
  name?: string | null
  phone: string
}

export type NoteDataRequest = {
  kind: "correction" | "deletion"
  text?: string
}

export type NoteReceipt = {
  case_id: string
  note_id: string
}

export type Notes = {
  case_id: string
  items: Note[]
}

export type Nothing = {

}

export type NoticeHearing = {
  draw_source: string
  held_at: string
  registration_until: string
  venue: string
}

export type NotificationSettings = {
  channels: DeliveryChannel[]
  daily: boolean
  optional: boolean
  reached_by: DeliveryChannel[]
}

export type ObjectToAssembly = {
  text: string
}

export type ObjectToVote = {
  text: string
}

export type ObjectionReceipt = {
  about: About
  objection_id: string
  upheld: boolean | null
  vote_id: string
}

export type ObjectionView = {
  about: About
  answered_at: string | null
  due_at: string | null
  mine: boolean
  objection_id: string
  objector_id?: string | null
  raised_at: string
  reason: string | null
  text: string
  upheld: boolean | null
}

export type Objections = {
  items: ObjectionView[]
}

export type Obstacle = {
  item: string
  why: Name
}

export type OfferState = "active" | "ended" | "offered"

export type OfferTask = {
  task: string
  team_id: string
}

export type OfferView = {
  as_volunteer: boolean
  certificate: string | null
  community: string
  home: string | null
  name: string
  offer: string
  offer_id: string
  reach: string
  services: PartyService[]
  state: OfferState
}

export type Offers = {
  homes: string[]
  items: OfferView[]
}

export type OneTimeCode = {
  code: string
  request_id: string
}

export type OpenCases = {
  categories: Record<string, number>
  departments: Record<string, number>
  grids: Record<string, number>
  total: number
}

export type OpenDanger = {
  address: string
  case_id: string
  community: string
  confirms_at: string | null
  grid: string
  lead: string | null
  number: string
  reported_at: string
  rule: string | null
  state: string
  status: DangerStatus
  text: string
  version: number
  withheld: boolean
  words: string | null
}

export type OpenDangers = {
  items: OpenDanger[]
  names?: Record<string, Name>
}

export type Operations = {
  alerts: Watched[]
  at: string
  backed_up_at: string | null
  certificate_until: string | null
  departments: DepartmentQueue[]
  disks: Disk[]
  names?: Record<string, Name>
  problems: Problem[]
  processes: ProcessView[]
  services: ServiceQueues[]
  watched_since: string
}

export type OpinionView = {
  answer: Answered | null
  opinion_id: string
  reason: string | null
  seat: number
  side: Side
  text: string
}

export type OrderAction = {
  needs?: string[]
  step: string
}

export type OrderPage = {
  items: OrderView[]
  names?: Record<string, Name>
  next_cursor: string | null
}

export type OrderReceipt = {
  case_id: string
  number: string
  order_id: string
  state: string
  version: number
}

export type OrderView = {
  actions?: OrderAction[]
  address?: string | null
  again?: number
  asked?: RequestView | null
  card?: string | null
  case_id: string
  category: string
  co_handlers: string[]
  community: string
  completed_at: string | null
  cycle: number
  danger?: boolean
  denied_text?: string | null
  department: string
  designated?: boolean
  due_at?: string | null
  ending?: EndingView | null
  evidence: Evidence[]
  excerpt?: string | null
  grid: string
  kind: string
  number: string
  offered_at: string
  order_id: string
  parts?: PartView[]
  picture?: string | null
  preview?: string | null
  provisional?: boolean
  result_id: string | null
  result_text: string | null
  review_on?: string | null
  sandbox?: boolean
  signed_at: string | null
  state: string
  urgency: string
  version: number
}

export type Outcome = {
  decided_by: string
  inequalities: Judged[]
  passed: boolean | null
  valid: boolean
}

export type Outline = {
  geometry: OutlineGeometry
  properties: OutlineProperties
  type: "Feature"
}

export type OutlineGeometry = {
  coordinates: [number, number][][][]
  type: "MultiPolygon"
}

export type OutlineProperties = {
  code: string
  fictional: boolean
  tier: Tier
}

export type Outlines = {
  features: Outline[]
  type: "FeatureCollection"
}

export type Overview = {
  at: string
  communities: GroupCount[]
  completion: RankedGroup[]
  days: PeriodCount[]
  departments: GroupCount[]
  grids: GroupCount[]
  months: PeriodCount[]
  moved: Movement[]
  on_time: RankedGroup[]
  since: string
  steps: StepCount[]
  until: string
}

export type OwnContacts = {
  items: ContactView[]
  linkable: DeliveryChannel[]
}

export type OwnCredentials = {
  code?: string
  login: string
  password: string
}

export type OwnData = {
  at: string
  joined: JoinedReport[]
  messages: MessageView[]
  record: PersonRecord
  reports: OwnReport[]
  statements: OwnStatement[]
  votes: OwnVote[]
}

export type OwnReport = {
  address: string
  answer: string | null
  case_id: string
  category: string | null
  channel: string
  community: string
  confidential?: boolean
  files: string[]
  grid: string
  number: string
  occurred_at: string
  point: Point | null
  question: string | null
  reported_at: string
  resolved: boolean | null
  score: number | null
  state: string
  text: string
}

export type OwnStatement = {
  about: string
  at: string
  kind: string
  text: string
  title: string
}

export type OwnVote = {
  choice: string[] | null
  closes_at: string | null
  community: string
  entitlement_id: string
  mode: string
  opens_at: string | null
  state: string
  title: string
  used: boolean
  vote_id: string
}

export type OwnerView = {
  name: string
  organisation: boolean
  owner_id: string
  since: string
}

export type PaperChannel = "counter" | "paper"

export type ParkedView = {
  key: string
  obstacle: string | null
  parked_at: string
  reason: string
  service: string
  title: Name
  type: string | null
  waiting: number
}

export type ParkedViews = {
  items: ParkedView[]
  silent: string[]
}

export type PartView = {
  card?: string | null
  department: string
  due_at?: string | null
  evidence?: Evidence[]
  part: string
  provisional?: boolean
  result_id?: string | null
  result_text?: string | null
  state: string
}

export type PartyReceipt = {
  day: string
}

export type PartyService = {
  day: string
  minutes: number
  what: string
}

export type PartyWork = {
  branches: BranchView[]
  groups: BranchView[]
  is_community: boolean
  offers: OfferView[]
  organisation: string
  used: number
}

export type PassCheck = {
  afar_reason?: string | null
  done_at?: string | null
  evidence?: string[]
  point?: Position | null
}

export type PasswordChange = {
  current: string
  new: string
}

export type Period = {
  community: string
  community_name: Name
  grid: string | null
  grid_name: Name | null
  since: string
  until: string | null
}

export type PeriodCount = {
  headline: number
  headline_closed: number
  reported: number
  since: string
  until: string
}

export type PersonDetails = {
  address: string | null
  birthday: string
  died_on: string | null
  id_number: string | null
  name: string
  phone: string | null
}

export type PersonPage = {
  items: PersonView[]
  next_cursor: string | null
}

export type PersonReceipt = {
  household: string | null
  person_id: string
}

export type PersonRecord = {
  corrections?: CorrectionView[]
  homes?: HomeOfPerson[]
  notes?: HomeNote[]
  offers?: OfferView[]
  person: PersonDetails | null
  property?: PropertyOfPerson[]
  requests?: DataRequestView[]
  seen_by?: RevealView[]
  volunteered?: ServiceLine[]
}

export type PersonRevealed = {
  address?: string | null
  birthday?: string | null
  id_number?: string | null
  name?: string | null
  person_id: string
  phone?: string | null
}

export type PersonSearch = {
  id_number?: string
  name?: string
  phone?: string
}

export type PersonView = {
  address: string | null
  born_in: number
  died_on?: string | null
  household: string | null
  id_number: string | null
  name: string
  person_id: string
  phone: string | null
  relation: string | null
  since: string | null
}

export type PhoneHolder = {
  born_in: number
  name: string
  person_id: string
}

export type PhoneHolders = {
  items: PhoneHolder[]
}

export type PhoneNumber = {
  name?: string | null
  phone: string
}

export type PlaceHistory = {
  code: string
  items: Period[]
}

export type PlaceMove = {
  after: string | null
  before: string | null
  code: string
  name: Name
}

export type PlaceView = {
  code: string
  earlier_names?: EarlierName[]
  fictional: boolean
  latitude_deg?: number | null
  longitude_deg?: number | null
  name_en: string
  name_zh: string
  parent: string | null
  street_office?: boolean
  successors?: string[]
  tier: string
  valid_from: string
  valid_to: string | null
}

export type Places = {
  items: PlaceView[]
}

export type PlanVisits = {
  about: string
  every_days: number
  first_on?: string | null
  household: string
}

export type Pledge = {
  about: string
  due_on: string
}

export type PledgeView = {
  about: string
  commitment_id: string
  due_on: string
  late: boolean
  reason: string | null
  state: CommitmentState
}

export type Point = {
  latitude_deg: number
  longitude_deg: number
}

export type PointView = {
  abstain: number | null
  decided_by: string | null
  due_on: string | null
  earlier?: EarlierHands[]
  inequalities: Judged[]
  no: number | null
  owner: string | null
  passed: boolean | null
  point_id: string
  question: string
  resolution: string | null
  topic_id: string | null
  topic_subject?: string | null
  yes: number | null
}

export type Position = {
  latitude_deg: number
  longitude_deg: number
}

export type Premises = {
  area_hundredths_m2: number
  planned?: boolean
  step_free: boolean
  tenure: Tenure
  until?: string | null
  use: PremisesUse
}

export type PremisesChange = {
  after: string
  area_hundredths_m2: number
  before: string
  listing_id: string
  name: string
  use_after: PremisesUse
  use_before: PremisesUse
}

export type PremisesGiven = {
  area_hundredths_m2: number
  planned?: boolean
  step_free: boolean
  tenure: "owned" | "lent" | "rented"
  until?: string | null
  use: "centre" | "activity" | "office" | "shared"
}

export type PremisesMove = {
  community: string
  listing_id: string
  use?: PremisesUse | null
}

export type PremisesMoveGiven = {
  community: string
  listing_id: string
  use?: "centre" | "activity" | "office" | "shared" | null
}

export type PremisesUse = "activity" | "centre" | "office" | "shared"

export type PreviewAnnouncement = {
  danger?: boolean
  places: string[]
  text?: string
}

export type Problem = {
  advice: Name
  affected: Affected[]
  alert: string
  page: string
  title: Name
  urgency: Urgency
}

export type ProblemDocument = {
  code: string
  detail?: string
  fields?: Record<string, string | number | boolean | null>
  status: number
  title: string
  type: string
}

export type ProcessView = {
  code: string
  failing: string[]
  since: string | null
  up: boolean
  version: string | null
}

export type Progress = "applied" | "parked" | "skipped" | "underway" | "waiting"

export type PropertyOfPerson = {
  address: Name
  area_hundredths_m2: number
  code: string
  since: string
  until: string | null
  use: UnitUse
}

export type ProposeTask = {
  community: string
  due_on: string
  funding_fen?: number
  funding_on?: string | null
  item: string
  text: string
}

export type Provider = {
  credit_code: string
  phone: string
  services: string
}

export type ProviderAnswer = {
  authorization_code: string
  code?: string | null
  device?: string | null
  state: string
}

export type ProviderGiven = {
  credit_code: string
  phone: string
  services: string
}

export type PublishReport = {
  text: string
}

export type PublishYear = {
  holidays: string[]
  working_weekends: string[]
}

export type RaiseTopic = {
  case_id?: string | null
  subject: string
  text: string
  title: string
}

export type RankedCommunity = {
  community: string
  denominator: number
  few: boolean
  numerator: number
  rank: number | null
  value: string | null
}

export type RankedGroup = {
  denominator: number
  few: boolean
  group: string
  numerator: number
  rank: number | null
}

export type Ranking = {
  at: string
  communities: RankedCommunity[]
  figure: string
  minimum_volume: number
  since: string
  until: string
}

export type ReadyReplies = {
  items: ReadyReply[]
}

export type ReadyReply = {
  editable: boolean
  reply_id: string
  shared: boolean
  text: string
}

export type RecallOrder = {
  reason: string
}

export type ReconveneAssembly = {
  held_at: string
  venue: string
}

export type RecordArrival = {
  amount_fen: number
  day?: string | null
  document: string
}

export type RecordAttempt = {
  at: string
  channel: "app" | "web" | "counter" | "hotline" | "phone" | "door" | "meeting"
}

export type RecordAttendance = {
  present: number
}

export type RecordDissatisfied = {
  channel: "app" | "web" | "counter" | "hotline" | "phone" | "door"
  done_at?: string | null
  reason: string
}

export type RecordElection = {
  body: "committee" | "representatives"
  community: string
  document: string
  elected_on: string
  members?: string[]
}

export type RecordFollowUp = {
  text: string
}

export type RecordHandOut = {
  handed_out: number
}

export type RecordHours = {
  given: TimeGiven[]
}

export type RecordOpinion = {
  registration_id: string
  text: string
}

export type RecordPartyService = {
  day: string
  minutes: number
  what: string
}

export type RecordSatisfied = {
  channel: "app" | "web" | "counter" | "hotline" | "phone" | "door"
  done_at?: string | null
  resolved: boolean
  score: number
}

export type RecordSpending = {
  amount_fen: number
  document: string
  fund: "work" | "party" | "task"
  payee: string
  purpose: string
  task_id?: string | null
  to_person: boolean
}

export type RecordStudy = {
  studied_on: string
  text: string
}

export type RecountVote = {
  reason?: string
}

export type RecoveryCodes = {
  codes: string[]
}

export type RedactCase = {
  text: string
  with_files?: boolean
  with_place?: boolean
}

export type Redaction = {
  files?: string[]
  place?: boolean
  text: string
}

export type RedirectOrder = {
  department: string
}

export type ReferenceChange = {
  by: string
  code: string
  fields: ChangedField[]
  kind: ReferenceKind
  name_en: string
  name_zh: string
  on: string
  version: number | null
}

export type ReferenceChanges = {
  items: ReferenceChange[]
  version: number
}

export type ReferenceKind = "category" | "department" | "place" | "working_hours"

export type RefuseCase = {
  channel: "court" | "arbitration" | "discipline_inspection" | "petition_office" | "hotline_12345" | "legal_aid"
  reason: "in_court" | "in_arbitration" | "discipline" | "petition_under_way" | "other_district" | "not_public"
}

export type RegisterForHearing = {
  capacity: "interested" | "public" | "specialist" | "organisation"
  name?: string
  side: "for" | "against" | "neutral"
}

export type RegisterPerson = {
  address?: string | null
  birthday: string
  household: string
  id_number?: string | null
  name: string
  phone?: string | null
  relation: "head" | "spouse" | "child" | "parent" | "grandparent" | "grandchild" | "sibling" | "other"
  since: string
}

export type RegistrationReceipt = {
  code: string
  hearing_id: string
  registration_id: string
}

export type RegistrationView = {
  capacity: Capacity
  code: string | null
  name: string | null
  present: boolean
  refusal?: string | null
  registration_id: string
  seat: number | null
  side: Side
  signed: boolean | null
}

export type Registrations = {
  hearing_id: string
  items: RegistrationView[]
}

export type Relation = "child" | "grandchild" | "grandparent" | "head" | "other" | "parent" | "sibling" | "spouse"

export type RemoveListing = {
  reason: string
}

export type Renaming = {
  name_en: string
  name_zh: string
  place: string
}

export type RenamingGiven = {
  name_en: string
  name_zh: string
  place: string
}

export type ReopenCase = {
  reason: string
}

export type ReorganisationFile = {
  handover: HandoverItem[]
  handover_due_on: string | null
  obstacle: Obstacle | null
  plan: ReorganisationPlan | null
  public: ReorganisationView
  staff: StaffChange[]
  steps: string[]
  version: number
}

export type ReorganisationPlan = {
  ended?: Ending[]
  founded?: Founding[]
  moved?: Moving[]
  pooled?: boolean
  premises?: PremisesMove[]
  renamed?: Renaming[]
  staff?: StaffMove[]
}

export type ReorganisationPlanGiven = {
  ended?: EndingGiven[]
  founded?: FoundingGiven[]
  moved?: MovingGiven[]
  pooled?: boolean
  premises?: PremisesMoveGiven[]
  renamed?: RenamingGiven[]
  staff?: StaffMoveGiven[]
}

export type ReorganisationPreview = {
  funds: FundsChange[]
  open_cases: number
  open_orders: number
  under_way: UnderWay[]
}

export type ReorganisationReceipt = {
  reorganisation_id: string
  state: ReorganisationState
  version: number
}

export type ReorganisationState = "approved" | "consulted" | "draft" | "elected" | "in_force" | "settled" | "withdrawn"

export type ReorganisationSummary = {
  effective_on: string
  handover_open: number
  handover_overdue: number
  in_force_on: string | null
  reorganisation_id: string
  state: ReorganisationState
  title: string
}

export type ReorganisationView = {
  consulted_until: string | null
  document: string | null
  effective_on: string
  effects: Effects | null
  elections: ElectionRecord[]
  handover_open: number
  handover_overdue: number
  in_force_on: string | null
  opinions: string | null
  reason: string | null
  reorganisation_id: string
  state: ReorganisationState
  title: string
  undoes: string | null
}

export type Reorganisations = {
  items: ReorganisationSummary[]
}

export type ReplayParked = {
  because: string
}

export type ReplayReceipt = {
  key: string
}

export type ReplyReceipt = {
  reply_id: string
}

export type ReportAway = {
  done_at?: string | null
  until: string
}

export type ReportCase = {
  address?: string
  anonymous?: boolean
  building?: string | null
  caller?: string | null
  category?: string | null
  channel: "app" | "web" | "counter" | "hotline" | "phone" | "door"
  confidential?: boolean | null
  danger?: boolean | null
  evidence?: string[]
  grid?: string | null
  occurred_at: string
  point?: Position | null
  text?: string
}

export type RequestRoll = {
  as_of: string
  confirmed?: boolean
}

export type RequestView = {
  asked_at: string
  days?: number | null
  kind: string
  reason?: string | null
  review_on?: string | null
  text?: string | null
}

export type ResolutionReceipt = {
  item_id: string
  outcome: string
  resolution_id: string
}

export type ResolveSlip = {
  choice: string[]
  entitlement_id?: string | null
  number?: number | null
  scan_sha256: string
}

export type Responsibilities = {
  items: ResponsibilityView[]
}

export type ResponsibilityView = {
  category: string
  department: string
  kind: string
  limit: string
  urgency: string
  valid_from: string
  valid_to: string | null
}

export type ResultReceipt = {
  order_id: string
  result_id: string
  sha256: string
}

export type ReturnMoney = {
  amount_fen: number
  document: string
}

export type ReturnOrder = {
  legal_basis?: string
  statement_id?: string
  statement_sha256?: string
  suggested?: string | null
  text?: string
}

export type Reveal = {
  fields: ("name" | "birthday" | "id_number" | "phone" | "address")[]
  reason: string
}

export type RevealPage = {
  items: RevealView[]
}

export type RevealView = {
  at: string
  fields: string[]
  name?: string | null
  person_id: string
  reason: string
  revealed_to: string
}

export type ReverseEntry = {
  reason: string
  reverses: string
}

export type RevokeMandate = {
  giver: string
}

export type Role = "archivist" | "clerk" | "committee" | "department" | "dispatcher" | "grid_worker" | "hotline" | "inspector" | "operator" | "resident"

export type RollChange = {
  joined: boolean
  name: string
  person_id: string
  reason: RollReason
}

export type RollChanges = {
  before: string | null
  items: RollChange[]
  joined: number
  left: number
}

export type RollEntryPage = {
  items: RollEntryView[]
  next_cursor: string | null
}

export type RollEntryView = {
  area_hundredths_m2: number
  electors: string[]
  entitlement_id: string
  organisations: string[]
  places: string[]
}

export type RollKind = "adults" | "households" | "owners"

export type RollReason = "came_of_age" | "corrected" | "died" | "moved" | "property"

export type RollView = {
  answered_at: string | null
  area_hundredths_m2: number | null
  as_of: string
  count: number | null
  fault: string | null
  frozen_at: string | null
  kind: RollKind
  roll_id: string
  root: string | null
}

export type Round = {
  items: CommitmentView[]
  today: string
  written: DayWritten
}

export type RowFault = {
  code: string
  column: string
  row: number
  text?: string
}

export type RuleView = {
  rule: DecisionRule
  rule_hash: string
}

export type RunOff = {
  candidates: string[]
  rule: string
  seats: number
}

export type SaveDangerRules = {
  rules: DangerRulesGiven
}

export type SaveListing = {
  facility?: FacilityGiven | null
  name: string
  premises?: PremisesGiven | null
  provider?: ProviderGiven | null
  replaces?: string | null
}

export type SavePartyUnit = {
  name: string
  places: string[]
  replaces?: string | null
}

export type Saved = {
  list: "cases" | "orders" | "department_orders"
  parameters: Record<string, string>
}

export type SavedFilter = {
  list: string
  name: string
  parameters: Record<string, string>
}

export type SavedFilters = {
  items: SavedFilter[]
}

export type SealView = {
  case_id: string
  commitments: string[]
  number: string
  seal: string
  sealed_at: string
}

export type SecondFactorCode = {
  code: string
  login: string
  password: string
}

export type SecondFactorOffered = {
  qr: string
  secret: string
  uri: string
}

export type SeeWell = {
  done_at?: string | null
}

export type ServiceCard = {
  building: string
  code: string
  doorway: Name
  workers: string[]
}

export type ServiceCards = {
  items: ServiceCard[]
}

export type ServiceLine = {
  issuer: Name
  minutes: number
  on: string
  task: string
}

export type ServiceQueues = {
  code: string
  consumers: number | null
  messages: number | null
  parked: number | null
  unsent: number | null
  unsent_for_s: number | null
  waiting: number | null
}

export type SessionOpened = {
  account: Account
  expires_at: string
  token: string
}

export type SetWorkingHours = {
  hours: string
  on: string
}

export type SettleOnSpot = {
  address?: string
  after?: string[]
  before?: string[]
  category: string
  confirmed: boolean
  grid: string
  occurred_at: string
  point?: Position | null
  text?: string
}

export type SettlePledge = {
  reason?: string | null
}

export type Side = "against" | "for" | "neutral"

export type SignHandover = {
  day: string
  giver: string
  kind: "seal" | "certificate" | "account" | "archive" | "books" | "debts" | "keys"
  place: string
  taker: string
}

export type SignInBegun = {
  url: string
}

export type SignMinutes = {
  reason?: string
  registration_id: string
  signs: boolean
}

export type SignOrder = {
  done_at?: string | null
}

export type SignOutCause = "died" | "left" | "phone_changed" | "requested"

export type SignOutView = {
  at: string
  cause: SignOutCause
  name: string | null
  signed_out_by: string
}

export type SignOuts = {
  items: SignOutView[]
}

export type SignedOut = {
  person_id: string
}

export type SimilarCase = {
  case_id: string
  distance_m: number | null
  excerpt: string
  number: string
}

export type SlipReceipt = {
  entitlement_id: string | null
  number: number | null
  stage: SlipStage
  vote_id: string
}

export type SlipStage = "disputed" | "entered_once" | "settled"

export type SlipView = {
  entitlement_id: string | null
  entries: Entered[]
  mine: boolean
  misread?: boolean
  number: number | null
  stage: SlipStage
  vote_id: string
}

export type Slips = {
  corrected?: CorrectedHandIn[]
  handed_in: number
  handed_out?: number | null
  invalid?: number
  items: SlipView[]
  settled: number
  vote_id: string
}

export type SpeechView = {
  asked_at: string
  ended_at: string | null
  paused_at?: string | null
  paused_s?: number
  seat: number
  side: Side
  started_at: string | null
}

export type SplitCase = {
  text: string
}

export type StaffAccount = {
  account_id: string
  appointments: Appointment[]
  closed_at: string | null
  community: string | null
  department: string | null
  display_name: string
  grid: string | null
  login: string
  mail?: MailState | null
  roles: string[]
  second_factor?: boolean
  signed_in?: boolean
  state: AccountState
}

export type StaffChange = {
  account_id: string
  after: string
  before: string
  grid: string | null
  name: string
  secretary: boolean
}

export type StaffList = {
  items: MemberOfStaff[]
}

export type StaffMove = {
  account_id: string
  community?: string | null
  department?: string | null
  secretary?: boolean
}

export type StaffMoveGiven = {
  account_id: string
  community?: string | null
  department?: string | null
  secretary?: boolean
}

export type StaffPage = {
  items: StaffAccount[]
  next_cursor: string | null
}

export type Standing = "agreed" | "counted" | "quarantined"

export type StatementReceipt = {
  order_id: string
  sha256: string
  statement_id: string
}

export type StepCount = {
  cases: number
  late: number
  step: number
  today: number
}

export type StillNeeded = "case" | "property" | "roll"

export type Subject = "election" | "question" | "recall" | "run_off"

export type SubjectView = {
  code: string
  hearing: boolean
  name_en: string
  name_zh: string
}

export type Subjects = {
  items: SubjectView[]
}

export type SubmitEvidence = {
  evidence?: string[]
}

export type Suggestion = {
  category: string
  lead: string
  share: number
}

export type Supporters = {
  case_id: string
  number: number
  since: string | null
}

export type SupposedCounts = {
  N?: number
  P_area?: number
  P_heads?: number
  T_area?: number
  T_heads?: number
  Y_area?: number
  Y_heads?: number
  a?: number
  g?: number
  groups?: number
  m?: number
  n?: number
  owners?: number
  p?: number
  r?: number
  reps?: number
  s?: number
  y?: number
}

export type Supposition = {
  counts: SupposedCounts
}

export type TakeAttendance = {
  departments?: string[]
  members: number
  present: number
}

export type TakeErrand = {
  about: string
  copies?: string[]
  deputy: string
  household: string
  originals?: string[]
  person_id?: string | null
  scope: string
  signed: boolean
  until: string
}

export type TaskMoney = {
  arrived_fen: number
  department: string
  funding_fen: number
  funding_on: string
  late: boolean
  left_fen: number
  paused: boolean
  task_id: string
  text: string
}

export type TaskPage = {
  items: TaskView[]
  next_cursor: string | null
}

export type TaskReceipt = {
  task_id: string
}

export type TaskView = {
  community: string
  department: string
  due_on: string
  funding_fen: number
  item: string
  paused?: boolean
  proposed_at: string
  task_id: string
  text: string
}

export type TeamReceipt = {
  team_id: string
}

export type TeamView = {
  accepted?: boolean
  joined: boolean
  leader?: Dweller | null
  leads?: boolean
  members: number
  name: string
  roster?: MemberView[]
  team_id: string
}

export type Tenure = "lent" | "owned" | "rented"

export type Term = [number, string]

export type Terms = {
  life_cycles: Record<string, LifeCycleTerms>
  roles: Record<string, Name>
}

export type TextPreview = {
  kind: string | null
  template: string
  text_en: string
  text_zh: string
}

export type TextPreviews = {
  items: TextPreview[]
}

export type Tier = "building" | "community" | "district" | "doorway" | "grid" | "household"

export type TimeGiven = {
  minutes: number
  person_id: string
}

export type Timeline = {
  case_id: string
  entries: TimelineEntry[]
}

export type TimelineEntry = {
  at: string
  cycle: number
  detail: Record<string, string>
  kind: string
  late: boolean
  position: number
  role: string
  state: string
  step: string
}

export type TopicActions = {
  actions: DecisionAction[]
  topic_id: string
}

export type TopicPage = {
  items: TopicView[]
  next_cursor: string | null
}

export type TopicReceipt = {
  hearing_required: boolean
  state: TopicState
  supporters: number
  topic_id: string
  version: number
}

export type TopicState = "admitted" | "decided" | "declined" | "raised" | "withdrawn"

export type TopicView = {
  case_id?: string | null
  community: string
  hearing_id?: string | null
  hearing_required: boolean
  may_be_decided: boolean
  raised_at: string
  raised_by: string
  reason?: string | null
  state: TopicState
  subject: string
  supporters: number
  text: string
  title: string
  topic_id: string
}

export type Totals = {
  ballots: number
  ballots_area_hundredths_m2: number
  invalid: number
  options: Record<string, number>
  options_area_hundredths_m2: Record<string, number>
  quarantined: number
  roll: number
  roll_area_hundredths_m2: number
}

export type TracedMessage = {
  created_at: string
  department: string | null
  id: string
  received: Handling[]
  sent_at: string | null
  service: string
  type: string
}

export type TriageItem = {
  address?: string | null
  attempts?: number
  card?: string | null
  case_id: string
  category: string | null
  community: string
  confidential?: boolean
  cycle: number
  danger?: boolean
  due_at?: string | null
  excerpt?: string
  grid: string
  held_by?: string | null
  lead: string | null
  mine?: boolean
  number: string
  picture?: string | null
  preview?: string | null
  provisional?: boolean
  reported_at: string
  similar?: SimilarCase[]
  state: string
  step: number
  suggestions?: Suggestion[]
  text?: string
  updated_at: string
  urgency: string | null
  version: number
  waits_for?: string | null
}

export type TriagePage = {
  items: TriageItem[]
  names?: Record<string, Name>
  next_cursor: string | null
}

export type TryDangerRules = {
  rules?: DangerRulesGiven | null
  text: string
}

export type Undelivered = {
  case_number: string | null
  channel: DeliveryChannel
  count: number
  last_at: string
  reason: string
  state: string
}

export type UndeliveredList = {
  items: Undelivered[]
}

export type UnderWay = {
  about: string
  community: string
  heir: string
  kind: string
  title: string
}

export type UnitChange = {
  after: UnitSize | null
  before: UnitSize | null
  code: string
  name: Name
  street_office: boolean
  successors: string[]
}

export type UnitPage = {
  items: UnitView[]
  next_cursor: string | null
}

export type UnitSize = {
  activity_hundredths_m2: number
  area_hundredths_m2: number
  grids: number
  households: number
  staff: number
}

export type UnitUse = "commercial" | "dwelling" | "parking"

export type UnitView = {
  area_hundredths_m2: number
  code: string
  owners: OwnerView[]
  place: string
  unit_id: string
  use: string
}

export type UploadState = {
  expires_at: string
  length_bytes: number
  media: MediaStored | null
  offset_bytes: number
  upload_id: string
}

export type Urgency = "early" | "open" | "urgent"

export type Verdict = {
  demand: Demand | null
  outcome: Outcome | null
  rule: string
}

export type VoidVote = {
  reason: string
}

export type Volunteering = {
  tasks: HelpView[]
  teams: TeamView[]
}

export type VoteActions = {
  actions: DecisionAction[]
  next: string | null
  version: number
  vote_id: string
}

export type VoteCorrection = {
  count?: EarlierCount | null
  decided_at?: string | null
  decided_by?: string | null
  notice?: EarlierNotice | null
  objection_id?: string | null
  reason?: string | null
}

export type VoteItem = {
  case_id: string
  category: string
  grid: string
  text: string
}

export type VotePage = {
  items: VoteSummary[]
  next_cursor: string | null
}

export type VoteReceipt = {
  state: string
  version: number
  vote_id: string
}

export type VoteStep = {
  at: string
  state: string
  step: string
}

export type VoteSummary = {
  closes_at: string | null
  community: string
  drafted_at: string
  mode: BallotMode
  opens_at: string | null
  outcome: Outcome | null
  place: string
  published_at: string | null
  roll_kind: RollKind
  rule: string | null
  state: string
  subject: Subject
  title: string
  totals: Totals | null
  vote_id: string
}

export type VoteView = {
  candidates: CandidateView[]
  closes_at: string | null
  community: string
  corrections?: VoteCorrection[]
  doubted_subjects?: string[]
  drafted_at: string
  elected: Elected | null
  extended_until: string | null
  important: boolean
  items: VoteItem[]
  mode: BallotMode
  objections: AnsweredObjection[]
  opens_at: string | null
  options: string[]
  outcome: Outcome | null
  participated: number
  place: string
  published_at: string | null
  repeats: string | null
  roll: RollView | null
  roll_kind: RollKind
  roll_objections_until?: string | null
  rule: string | null
  rule_data: DecisionRule | null
  rule_hash: string | null
  run_off: RunOff | null
  run_off_of: string | null
  seats: number
  state: string
  steps: VoteStep[]
  studied_on: string | null
  subject: Subject
  text: string
  title: string
  topic_id: string | null
  topic_subject?: string | null
  totals: Totals | null
  version: number
  void_reason: string | null
  vote_id: string
}

export type WatchEnding = "by_staff" | "died" | "moved" | "withdrawn"

export type WatchRole = "neighbour" | "person" | "relative" | "staff"

export type WatchView = {
  about: string
  address: Name
  away_reported_by?: WatchRole | null
  away_until: string | null
  case_id: string | null
  commitment_id: string
  expected_at: string
  neighbours: number
  role?: WatchRole | null
  short_absence_until?: string | null
  state: CommitmentState
}

export type Watched = {
  alert: string
  fires: boolean
  page: string
  title: Name
}

export type Watches = {
  ended?: EndedWatch[]
  items: WatchView[]
}

export type WithdrawCandidate = {
  candidate: string
}

export type WithdrawReorganisation = {
  reason: string
}

export type WordList = {
  name: string
  words: string
}

export type WordListGiven = {
  name: string
  words: string
}

export type WorkItem = {
  category: string
  grid: string
  text: string
}

export type WorkPage = {
  items: WorkView[]
  next_cursor: string | null
}

export type WorkView = {
  case_id: string
  case_state: string | null
  category: string
  certified_at: string
  community: string
  done: boolean
  due_on: string | null
  grid: string
  moved_at: string | null
  number: string | null
  origin: string
  origin_id: string
  resolution_id: string
  text: string
}

export type Workload = {
  at: string
  communities: GroupWork[]
  departments: GroupWork[]
  since: string
  until: string
}

export type WriteEntry = {
  confidential?: boolean
  done_at?: string | null
  heard?: string
  household?: string | null
  keeps?: string | null
  met?: "spoke" | "phoned" | "not_home" | "declined" | null
  person_id?: string | null
  promise?: string | null
  promise_by?: string | null
}

export type WriteEntryOfCase = {
  confidential?: boolean
  done_at?: string | null
  heard?: string
  household?: string | null
  keeps?: string | null
  met?: "spoke" | "phoned" | "not_home" | "declined" | null
  person_id?: string | null
  promise?: string | null
  promise_by?: string | null
}

export type WriteMinutes = {
  text: string
}

export type WriteReply = {
  shared?: boolean
  text: string
}

export const ActionLimits = {
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
}

export const AddNoteLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const AdmitTopicLimits = {
  reason: { minlength: 2, maxlength: 5000 },
  subject: { minlength: 1, maxlength: 64 },
}

export const AdoptResolutionLimits = {
  lead: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
}

export const AgendaPointLimits = {
  topic_subject: { minlength: 1, maxlength: 64 },
}

export const AgreeWatchLimits = {
  about: { minlength: 2, maxlength: 200 },
  kin_phone: { minlength: 0, maxlength: 24 },
}

export const AnnounceLimits = {
  places: { minlength: 1, maxlength: 64 },
  text: { minlength: 1, maxlength: 300 },
}

export const AnswerAssemblyObjectionLimits = {
  answer: { minlength: 2, maxlength: 5000 },
}

export const AnswerDataRequestLimits = {
  answer: { minlength: 0, maxlength: 500 },
}

export const AnswerObjectionLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const AnswerOpinionLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const AnswerQuestionLimits = {
  text: { minlength: 0, maxlength: 5000 },
}

export const AppointmentLimits = {
  community: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
}

export const AppointmentGivenLimits = {
  community: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
}

export const ApproveReorganisationLimits = {
  document: { minlength: 2, maxlength: 200 },
  opinions: { minlength: 2, maxlength: 5000 },
}

export const AskAboutOwnDataLimits = {
  text: { minlength: 0, maxlength: 500 },
}

export const AskExtensionLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const AskForHelpLimits = {
  about: { minlength: 2, maxlength: 200 },
  place: { minlength: 1, maxlength: 64 },
}

export const AskReporterLimits = {
  question: { minlength: 1, maxlength: 5000 },
}

export const AskSuspensionLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const BindRuleLimits = {
  rule: { minlength: 1, maxlength: 64 },
}

export const BulkItemLimits = {
  category: { minlength: 1, maxlength: 64 },
  co_handlers: { minlength: 1, maxlength: 64 },
  lead: { minlength: 1, maxlength: 64 },
}

export const CandidateLimits = {
  code: { minlength: 1, maxlength: 64 },
  name: { minlength: 2, maxlength: 60 },
}

export const CertifyResolutionLimits = {
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
}

export const ChangeAccountLimits = {
  display_name: { minlength: 1, maxlength: 64 },
}

export const CheckInLimits = {
  code: { minlength: 1, maxlength: 16 },
}

export const ClassifyCaseLimits = {
  category: { minlength: 1, maxlength: 64 },
  co_handlers: { minlength: 1, maxlength: 64 },
  lead: { minlength: 1, maxlength: 64 },
}

export const CodeRequestLimits = {
  phone: { minlength: 1, maxlength: 32 },
}

export const CodeSignInLimits = {
  code: { minlength: 6, maxlength: 6 },
  device: { minlength: 1, maxlength: 80 },
  id_number_end: { minlength: 4, maxlength: 4 },
}

export const CompletionLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const ContactRecordLimits = {
  channel: { minlength: 1, maxlength: 64 },
}

export const ContextWordsLimits = {
  denial: { minlength: 0, maxlength: 2000 },
  harmless: { minlength: 0, maxlength: 2000 },
  over: { minlength: 0, maxlength: 2000 },
  past: { minlength: 0, maxlength: 2000 },
  possibility: { minlength: 0, maxlength: 2000 },
  present: { minlength: 0, maxlength: 2000 },
  recent: { minlength: 0, maxlength: 2000 },
  topic: { minlength: 0, maxlength: 2000 },
  urgency: { minlength: 0, maxlength: 2000 },
}

export const ContextWordsGivenLimits = {
  denial: { minlength: 0, maxlength: 2000 },
  harmless: { minlength: 0, maxlength: 2000 },
  over: { minlength: 0, maxlength: 2000 },
  past: { minlength: 0, maxlength: 2000 },
  possibility: { minlength: 0, maxlength: 2000 },
  present: { minlength: 0, maxlength: 2000 },
  recent: { minlength: 0, maxlength: 2000 },
  topic: { minlength: 0, maxlength: 2000 },
  urgency: { minlength: 0, maxlength: 2000 },
}

export const ConveneAssemblyLimits = {
  rule: { minlength: 1, maxlength: 64 },
}

export const ConveneMeetingLimits = {
  title: { minlength: 2, maxlength: 200 },
}

export const CorrectEntryLimits = {
  heard: { minlength: 1, maxlength: 5000 },
}

export const CorrectHandInLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const CorrectHandsLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const CorrectNoticeLimits = {
  reason: { minlength: 2, maxlength: 5000 },
  text: { minlength: 2, maxlength: 5000 },
  title: { minlength: 2, maxlength: 200 },
}

export const CorrectPersonLimits = {
  address: { minlength: 1, maxlength: 200 },
  household: { minlength: 1, maxlength: 64 },
  id_number: { minlength: 1, maxlength: 400 },
  name: { minlength: 1, maxlength: 64 },
  phone: { minlength: 1, maxlength: 400 },
  reason: { minlength: 5, maxlength: 200 },
}

export const CorrectPlaceLimits = {
  address: { minlength: 0, maxlength: 200 },
  grid: { minlength: 1, maxlength: 64 },
  reason: { minlength: 1, maxlength: 5000 },
}

export const CountHandsLimits = {
  text: { minlength: 2, maxlength: 5000 },
}

export const CredentialsLimits = {
  code: { minlength: 1, maxlength: 64 },
  device: { minlength: 1, maxlength: 80 },
  login: { minlength: 1, maxlength: 128 },
  password: { minlength: 1, maxlength: 1024 },
}

export const DangerRuleLimits = {
  category: { minlength: 1, maxlength: 64 },
  lines: { minlength: 0, maxlength: 2000 },
  name: { minlength: 1, maxlength: 40 },
}

export const DangerRuleGivenLimits = {
  category: { minlength: 1, maxlength: 64 },
  lines: { minlength: 0, maxlength: 2000 },
  name: { minlength: 1, maxlength: 40 },
}

export const DangerRulesLimits = {
  category: { minlength: 1, maxlength: 64 },
}

export const DangerRulesGivenLimits = {
  category: { minlength: 1, maxlength: 64 },
}

export const DeclineItemLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const DeclineTopicLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const DefineCategoryLimits = {
  code: { minlength: 2, maxlength: 4 },
  department: { minlength: 1, maxlength: 64 },
  limit: { minlength: 2, maxlength: 8 },
  name_en: { minlength: 1, maxlength: 60 },
  name_zh: { minlength: 1, maxlength: 60 },
}

export const DefineDepartmentLimits = {
  code: { minlength: 1, maxlength: 64 },
  name_en: { minlength: 1, maxlength: 60 },
  name_zh: { minlength: 1, maxlength: 60 },
}

export const DefinePlaceLimits = {
  code: { minlength: 1, maxlength: 32 },
  name_en: { minlength: 1, maxlength: 60 },
  name_zh: { minlength: 1, maxlength: 60 },
  parent: { minlength: 1, maxlength: 64 },
  successor: { minlength: 1, maxlength: 64 },
}

export const DenyExtensionLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const DenySuspensionLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const DraftAgreementLimits = {
  contact: { minlength: 2, maxlength: 100 },
  unit: { minlength: 2, maxlength: 100 },
}

export const DraftHearingLimits = {
  title: { minlength: 2, maxlength: 200 },
}

export const DraftReorganisationLimits = {
  title: { minlength: 2, maxlength: 200 },
}

export const DraftVoteLimits = {
  place: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
  title: { minlength: 2, maxlength: 200 },
  topic_subject: { minlength: 1, maxlength: 64 },
}

export const EditDraftLimits = {
  place: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
  title: { minlength: 2, maxlength: 200 },
  topic_subject: { minlength: 1, maxlength: 64 },
}

export const EditHearingLimits = {
  title: { minlength: 2, maxlength: 200 },
}

export const EditReorganisationLimits = {
  title: { minlength: 2, maxlength: 200 },
}

export const EndAgreementLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const EndAnnouncementLimits = {
  text: { minlength: 1, maxlength: 300 },
}

export const EndCommitmentLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const EndingLimits = {
  heir: { minlength: 1, maxlength: 64 },
  place: { minlength: 1, maxlength: 64 },
}

export const EndingGivenLimits = {
  heir: { minlength: 1, maxlength: 64 },
  place: { minlength: 1, maxlength: 64 },
}

export const ExcusePartLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const FacilityLimits = {
  hours: { minlength: 2, maxlength: 60 },
}

export const FacilityGivenLimits = {
  hours: { minlength: 2, maxlength: 60 },
}

export const FailCheckLimits = {
  afar_reason: { minlength: 1, maxlength: 5000 },
  reason: { minlength: 1, maxlength: 5000 },
}

export const FoundTeamLimits = {
  name: { minlength: 2, maxlength: 40 },
}

export const FoundingLimits = {
  code: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  name_en: { minlength: 1, maxlength: 120 },
  name_zh: { minlength: 1, maxlength: 120 },
}

export const FoundingGivenLimits = {
  code: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  name_en: { minlength: 1, maxlength: 120 },
  name_zh: { minlength: 1, maxlength: 120 },
}

export const GiveMandateLimits = {
  giver_name: { minlength: 2, maxlength: 60 },
  holder_name: { minlength: 2, maxlength: 60 },
}

export const GrantBudgetLimits = {
  community: { minlength: 1, maxlength: 64 },
  document: { minlength: 2, maxlength: 200 },
}

export const HandInErrandLimits = {
  office: { minlength: 2, maxlength: 100 },
}

export const HandInResultLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const HandInStatementLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const HandOutLimits = {
  reason: { minlength: 5, maxlength: 200 },
}

export const HomeSearchLimits = {
  address: { minlength: 1, maxlength: 64 },
}

export const LockSeatsLimits = {
  public_value: { minlength: 1, maxlength: 200 },
}

export const MakeExportLimits = {
  category: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  lead: { minlength: 1, maxlength: 64 },
  q: { minlength: 2, maxlength: 40 },
  state: { minlength: 1, maxlength: 64 },
}

export const MakeOfferLimits = {
  certificate: { minlength: 2, maxlength: 40 },
  home: { minlength: 1, maxlength: 64 },
  offer: { minlength: 2, maxlength: 200 },
  reach: { minlength: 2, maxlength: 100 },
}

export const MakeSandboxOrderLimits = {
  category: { minlength: 1, maxlength: 64 },
}

export const MoveHearingLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const MovePersonLimits = {
  household: { minlength: 1, maxlength: 64 },
}

export const MovingLimits = {
  place: { minlength: 1, maxlength: 64 },
  to: { minlength: 1, maxlength: 64 },
}

export const MovingGivenLimits = {
  place: { minlength: 1, maxlength: 64 },
  to: { minlength: 1, maxlength: 64 },
}

export const NewAccountLimits = {
  display_name: { minlength: 1, maxlength: 64 },
  login: { minlength: 3, maxlength: 64 },
}

export const NewPasswordLimits = {
  password: { minlength: 12, maxlength: 128 },
  token: { minlength: 1, maxlength: 128 },
}

export const NoteCallerLimits = {
  name: { minlength: 1, maxlength: 64 },
  phone: { minlength: 1, maxlength: 40 },
}

export const NoteDataRequestLimits = {
  text: { minlength: 0, maxlength: 500 },
}

export const NoticeHearingLimits = {
  venue: { minlength: 2, maxlength: 200 },
}

export const ObjectToAssemblyLimits = {
  text: { minlength: 2, maxlength: 20000 },
}

export const ObjectToVoteLimits = {
  text: { minlength: 2, maxlength: 5000 },
}

export const OfferTaskLimits = {
  task: { minlength: 2, maxlength: 100 },
}

export const OneTimeCodeLimits = {
  code: { minlength: 6, maxlength: 6 },
}

export const OwnCredentialsLimits = {
  code: { minlength: 1, maxlength: 64 },
  login: { minlength: 1, maxlength: 128 },
  password: { minlength: 1, maxlength: 1024 },
}

export const PassCheckLimits = {
  afar_reason: { minlength: 1, maxlength: 5000 },
}

export const PasswordChangeLimits = {
  current: { minlength: 1, maxlength: 1024 },
  new: { minlength: 12, maxlength: 128 },
}

export const PersonSearchLimits = {
  id_number: { minlength: 1, maxlength: 32 },
  name: { minlength: 2, maxlength: 64 },
  phone: { minlength: 1, maxlength: 32 },
}

export const PhoneNumberLimits = {
  name: { minlength: 1, maxlength: 64 },
  phone: { minlength: 1, maxlength: 32 },
}

export const PlanVisitsLimits = {
  about: { minlength: 2, maxlength: 200 },
  household: { minlength: 1, maxlength: 64 },
}

export const PledgeLimits = {
  about: { minlength: 2, maxlength: 200 },
}

export const PremisesMoveLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const PremisesMoveGivenLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const PreviewAnnouncementLimits = {
  places: { minlength: 1, maxlength: 64 },
  text: { minlength: 0, maxlength: 300 },
}

export const ProposeTaskLimits = {
  community: { minlength: 1, maxlength: 64 },
  item: { minlength: 1, maxlength: 64 },
  text: { minlength: 2, maxlength: 5000 },
}

export const ProviderLimits = {
  credit_code: { minlength: 18, maxlength: 18 },
  phone: { minlength: 5, maxlength: 24 },
  services: { minlength: 2, maxlength: 60 },
}

export const ProviderAnswerLimits = {
  authorization_code: { minlength: 1, maxlength: 4096 },
  code: { minlength: 1, maxlength: 64 },
  device: { minlength: 1, maxlength: 80 },
  state: { minlength: 1, maxlength: 256 },
}

export const ProviderGivenLimits = {
  credit_code: { minlength: 18, maxlength: 18 },
  phone: { minlength: 5, maxlength: 24 },
  services: { minlength: 2, maxlength: 60 },
}

export const PublishReportLimits = {
  text: { minlength: 2, maxlength: 20000 },
}

export const RaiseTopicLimits = {
  subject: { minlength: 1, maxlength: 64 },
  text: { minlength: 1, maxlength: 5000 },
  title: { minlength: 2, maxlength: 200 },
}

export const RecallOrderLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const RecordArrivalLimits = {
  document: { minlength: 2, maxlength: 200 },
}

export const RecordDissatisfiedLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const RecordElectionLimits = {
  community: { minlength: 1, maxlength: 64 },
  document: { minlength: 2, maxlength: 200 },
}

export const RecordFollowUpLimits = {
  text: { minlength: 2, maxlength: 20000 },
}

export const RecordOpinionLimits = {
  text: { minlength: 2, maxlength: 5000 },
}

export const RecordPartyServiceLimits = {
  what: { minlength: 2, maxlength: 100 },
}

export const RecordSpendingLimits = {
  document: { minlength: 2, maxlength: 200 },
  payee: { minlength: 2, maxlength: 100 },
  purpose: { minlength: 2, maxlength: 200 },
}

export const RecordStudyLimits = {
  text: { minlength: 2, maxlength: 5000 },
}

export const RecountVoteLimits = {
  reason: { minlength: 0, maxlength: 5000 },
}

export const RedactCaseLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const RedirectOrderLimits = {
  department: { minlength: 1, maxlength: 64 },
}

export const RegisterForHearingLimits = {
  name: { minlength: 0, maxlength: 64 },
}

export const RegisterPersonLimits = {
  address: { minlength: 1, maxlength: 200 },
  household: { minlength: 1, maxlength: 64 },
  id_number: { minlength: 1, maxlength: 400 },
  name: { minlength: 1, maxlength: 64 },
  phone: { minlength: 1, maxlength: 400 },
}

export const RemoveListingLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const RenamingLimits = {
  name_en: { minlength: 1, maxlength: 120 },
  name_zh: { minlength: 1, maxlength: 120 },
  place: { minlength: 1, maxlength: 64 },
}

export const RenamingGivenLimits = {
  name_en: { minlength: 1, maxlength: 120 },
  name_zh: { minlength: 1, maxlength: 120 },
  place: { minlength: 1, maxlength: 64 },
}

export const ReopenCaseLimits = {
  reason: { minlength: 1, maxlength: 5000 },
}

export const ReplayParkedLimits = {
  because: { minlength: 1, maxlength: 500 },
}

export const ReportCaseLimits = {
  address: { minlength: 0, maxlength: 200 },
  building: { minlength: 1, maxlength: 64 },
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  text: { minlength: 0, maxlength: 5000 },
}

export const ReturnMoneyLimits = {
  document: { minlength: 2, maxlength: 200 },
}

export const ReturnOrderLimits = {
  legal_basis: { minlength: 0, maxlength: 500 },
  suggested: { minlength: 1, maxlength: 64 },
  text: { minlength: 1, maxlength: 5000 },
}

export const RevealLimits = {
  reason: { minlength: 5, maxlength: 200 },
}

export const ReverseEntryLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const SaveListingLimits = {
  name: { minlength: 2, maxlength: 60 },
}

export const SavePartyUnitLimits = {
  name: { minlength: 2, maxlength: 60 },
  places: { minlength: 1, maxlength: 64 },
}

export const SavedFilterLimits = {
  name: { minlength: 1, maxlength: 40 },
}

export const SecondFactorCodeLimits = {
  code: { minlength: 1, maxlength: 64 },
  login: { minlength: 1, maxlength: 128 },
  password: { minlength: 1, maxlength: 1024 },
}

export const SetWorkingHoursLimits = {
  hours: { minlength: 11, maxlength: 60 },
}

export const SettleOnSpotLimits = {
  address: { minlength: 0, maxlength: 200 },
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  text: { minlength: 0, maxlength: 5000 },
}

export const SettlePledgeLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const SignHandoverLimits = {
  giver: { minlength: 2, maxlength: 64 },
  place: { minlength: 1, maxlength: 64 },
  taker: { minlength: 2, maxlength: 64 },
}

export const SignMinutesLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const SplitCaseLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const StaffMoveLimits = {
  community: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
}

export const StaffMoveGivenLimits = {
  community: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
}

export const TakeAttendanceLimits = {
  departments: { minlength: 1, maxlength: 64 },
}

export const TakeErrandLimits = {
  about: { minlength: 2, maxlength: 200 },
  copies: { minlength: 1, maxlength: 50 },
  deputy: { minlength: 2, maxlength: 64 },
  household: { minlength: 1, maxlength: 64 },
  originals: { minlength: 1, maxlength: 50 },
  scope: { minlength: 2, maxlength: 200 },
}

export const TryDangerRulesLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const VoidVoteLimits = {
  reason: { minlength: 2, maxlength: 5000 },
}

export const WithdrawCandidateLimits = {
  candidate: { minlength: 1, maxlength: 64 },
}

export const WithdrawReorganisationLimits = {
  reason: { minlength: 2, maxlength: 200 },
}

export const WordListLimits = {
  name: { minlength: 1, maxlength: 40 },
  words: { minlength: 0, maxlength: 2000 },
}

export const WordListGivenLimits = {
  name: { minlength: 1, maxlength: 40 },
  words: { minlength: 0, maxlength: 2000 },
}

export const WorkItemLimits = {
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
}

export const WriteEntryLimits = {
  heard: { minlength: 0, maxlength: 5000 },
  household: { minlength: 1, maxlength: 64 },
  promise: { minlength: 2, maxlength: 200 },
}

export const WriteEntryOfCaseLimits = {
  heard: { minlength: 0, maxlength: 5000 },
  household: { minlength: 1, maxlength: 64 },
  promise: { minlength: 2, maxlength: 200 },
}

export const WriteMinutesLimits = {
  text: { minlength: 2, maxlength: 20000 },
}

export const WriteReplyLimits = {
  text: { minlength: 1, maxlength: 5000 },
}

export const ListAccountsQueryLimits = {
  place: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const AssembliesQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const AssembliesFileQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const ListCasesQueryLimits = {
  state: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  category: { minlength: 1, maxlength: 64 },
  lead: { minlength: 1, maxlength: 64 },
  q: { minlength: 2, maxlength: 40 },
  cursor: { minlength: 1, maxlength: 512 },
  ever_in: { minlength: 1, maxlength: 64 },
}

export const NearbyCasesQueryLimits = {
  category: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  text: { minlength: 0, maxlength: 400 },
}

export const CommunityAccountsQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
}

export const BooksQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
}

export const DecidedWorkQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const DecidedWorkFileQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const ListOrdersQueryLimits = {
  state: { minlength: 1, maxlength: 64 },
  number: { minlength: 1, maxlength: 64 },
  category: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
  q: { minlength: 2, maxlength: 40 },
}

export const ArchiveQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
  ever_in: { minlength: 1, maxlength: 64 },
}

export const ChecksQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
  ever_in: { minlength: 1, maxlength: 64 },
}

export const TriageQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const VisitsQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
  ever_in: { minlength: 1, maxlength: 64 },
}

export const DiaryQueryLimits = {
  household: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const DiaryFileQueryLimits = {
  household: { minlength: 1, maxlength: 64 },
}

export const CasesBehindQueryLimits = {
  figure: { minlength: 1, maxlength: 64 },
  group: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const CurrentCasesQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  grid: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const GridsQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const HearingsQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const HearingsFileQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const HearingDraftsQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListHomesQueryLimits = {
  place: { minlength: 1, maxlength: 64 },
}

export const VotesForCallerQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListMessagesQueryLimits = {
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListDistrictOrdersQueryLimits = {
  state: { minlength: 1, maxlength: 64 },
  department: { minlength: 1, maxlength: 64 },
  number: { minlength: 1, maxlength: 64 },
  category: { minlength: 1, maxlength: 64 },
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListPersonsQueryLimits = {
  place: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const PlacesQueryLimits = {
  parent: { minlength: 1, maxlength: 64 },
}

export const ResponsibilityQueryLimits = {
  category: { minlength: 1, maxlength: 64 },
}

export const RollEntriesQueryLimits = {
  place: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const TasksQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
  department: { minlength: 1, maxlength: 64 },
}

export const TopicsQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const TopicsFileQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
}

export const TopicsOfCommunityQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListUnitsQueryLimits = {
  place: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListVotesQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  state: { minlength: 1, maxlength: 64 },
  cursor: { minlength: 1, maxlength: 512 },
}

export const ListVotesFileQueryLimits = {
  community: { minlength: 1, maxlength: 64 },
  state: { minlength: 1, maxlength: 64 },
}

export const WatchesQueryLimits = {
  household: { minlength: 1, maxlength: 64 },
}
