# The section of docs/user for each address of the web client, by its English anchor.
# Where roles differ, the first that the reader has counts. Without a role, the reader counts as a resident.
/:
  department: department#find-an-order
  grid_worker: grid-worker#planning-the-day
  resident: resident#my-community
  others: cases#finding
/report: &report { grid_worker: grid-worker#reporting, others: resident#report }
/reports/:id: *report
/sent/:id: *report
/records: { grid_worker: grid-worker#correcting-a-mistake, others: resident#follow-it }
/cases: cases#finding
/cases/:id:
  grid_worker: grid-worker#checking-a-result
  resident: resident#follow-it
  others: staff#working-on-a-case
/messages: { resident: resident#messages-and-your-data, others: staff#finding-pages-and-messages }
/me: { resident: resident#messages-and-your-data, others: staff#signing-in }
/watches: { resident: resident#look-after-a-neighbour, others: grid-worker#neighbour-watch }
/volunteers: &volunteers { resident: resident#get-help-or-give-it, others: clerk#volunteers }
/certificate/:id: *volunteers
/apply: resident#apply-for-a-service
/apply/:id: resident#apply-for-a-service
/mediations/:id: resident#mediation-and-petitions
/courtyard/:id: { resident: resident#propose-a-topic-or-join-a-hearing, others: committee#small-matters }
/desk/window: { clerk: clerk#the-one-window, others: hotline#taking-a-call }
/desk/applications: clerk#applications
/desk/conference: { committee: committee#the-joint-conference, others: dispatcher#holding-the-joint-conference }
/desk/supervision: { inspector: head#supervising-a-case, others: dispatcher#urging-and-supervising }
/desk/tasks:
  committee: committee#tasks-from-departments
  department: department#give-a-task-to-a-committee
  clerk: clerk#checks-and-lists-for-departments
  others: dispatcher#ruling-on-a-disputed-task
/desk/organisation:
  clerk: clerk#agreements
  committee: clerk#agreements
  department: department#give-a-task-to-a-committee
  others: dispatcher#reorganising-communities

/earlier: resident#sign-in
/follow: resident#sign-in
/card/:id: resident#my-community
/nearby: resident#what-is-being-repaired-nearby
/nearby/:id: resident#what-is-being-repaired-nearby
/decide: resident#vote
/votes/:id: resident#vote
/topics/:id: resident#propose-a-topic-or-join-a-hearing
/hearings/:id: resident#propose-a-topic-or-join-a-hearing
/count/:id: ballot-boxes#announcing-the-result
/recount: resident#vote
/recount/:id: resident#vote
/near: resident#get-help-or-give-it
/notifications: resident#messages-and-your-data
/notifications/:id: resident#messages-and-your-data
/data: resident#messages-and-your-data
/today: grid-worker#planning-the-day
/checks: grid-worker#checking-a-result
/diary: grid-worker#visits-and-the-diary
/diary/:id: grid-worker#visits-and-the-diary
/disputes/:id: { grid_worker: grid-worker#settling-a-quarrel, others: clerk#mediation }
/canvasses/:id: grid-worker#door-to-door-checks
/residents: grid-worker#your-residents
/residents/:id: grid-worker#your-residents
/updates/:id: grid-worker#handing-in-an-update
/errands: grid-worker#running-an-errand
/errands/:id: grid-worker#running-an-errand
/watches/:id: grid-worker#neighbour-watch
/lists: clerk#making-a-list
/cards: grid-worker#printing-service-cards
/people: clerk#keeping-the-register
/desk/imports: clerk#importing-residents
/desk/papers: clerk#paper-ballots
/desk/canvasses: clerk#door-to-door-checks
/desk/community: clerk#numbers-and-opening-hours
/desk/public-reports: committee#reports-to-residents
/office/:id: { resident: taking-office#collecting-your-account, others: taking-office#the-handover }
/books/:id: taking-office#the-supervisory-committee
/party: clerk#party-work
/desk/tickets: hotline#importing-the-citys-tickets
/desk/decisions: committee#beginning-a-matter
/elections/:id: { dispatcher: election#the-district, others: election#calling-the-election }
/desk/elections: election#the-district
/desk/courtyard: committee#small-matters
/desk/hearings: committee#hearings
/desk/floor: committee#hearings
/desk/sign-ins: operator#checking-sign-ins
/desk/phones: head#changed-phone-numbers
/desk/automatic: dispatcher#switching-on-automatic-dispatch
/desk/incidents: incident#following-an-incident
/desk/announcements: { dispatcher: dispatcher#announcements, others: committee#announcements }
/desk/duty-list: dispatcher#setting-the-duty-list
/desk/danger-rules: dispatcher#changing-the-danger-rules
/orders: department#find-an-order
/desk/orders: department#find-an-order
/orders/:id: department#sign-or-return
/cockpit: head#seeing-how-things-stand
/cockpit/wall: head#showing-the-figures-on-a-wall
/cockpit/tables: head#seeing-how-things-stand
/cockpit/review: head#writing-the-bulletin
/desk/results: department#see-your-units-figures
/cockpit/recurring: head#taking-up-a-recurring-problem
/desk/setup: operator#going-live
/accounts: operator#inviting-a-colleague
/desk/grids: operator#arranging-cover-for-a-grid
/reference: operator#changing-reference-data
/desk/buildings: operator#moving-a-building-to-another-grid
/desk/operations: operator#checking-that-all-is-well
/desk/history: operator#importing-a-previous-systems-cases
/desk/cases: cases#finding
/security: staff#signing-in
/invitation: staff#signing-in
/second-factor: staff#signing-in
/signed-in: staff#signing-in
/desk: { dispatcher: dispatcher#classifying, others: staff#to-do }
