import {
  Archive,
  Bell,
  Check,
  Clock,
  Dot,
  MessageSquare,
  PenLine,
  Phone,
  Send,
  Siren,
  Split,
  Undo2,
  Wrench,
} from '@lucide/vue'
import type { Component } from 'vue'

/** The first pattern that matches a step's name gives its icon. */
const ICONS: [RegExp, Component][] = [
  [/danger/, Siren],
  [/^(fail_check|reopen|record_dissatisfied|withdraw)$|returned|recalled/, Undo2],
  [/^(report|add_text|answer_question|ask_reporter|ask_by_department)$/, MessageSquare],
  [/classify|category|merge|split/, Split],
  [/offered/, Send],
  [/signed/, PenLine],
  [/complete|conclude|progress|settle/, Wrench],
  [/^(pass_check|record_satisfied|confirm_outcome)$/, Check],
  [/attempt|unreachable/, Phone],
  [/urge|remind|supervis/, Bell],
  [/exten|suspen|resume/, Clock],
  [/archive/, Archive],
]

export const iconOfStep = (step: string): Component => ICONS.find(([pattern]) => pattern.test(step))?.[1] ?? Dot
