<script setup lang="ts">
import { ArrowRight } from '@lucide/vue'
import { computed, onScopeDispose } from 'vue'
import { isLocked } from '../api/call'
import { useQuery } from '../api/query'
import { inOneLanguage } from '../district/title'
import { path } from '../router/router'
import { formatRelative } from '../time/format'
import { byCertainty, highestCertainty } from '../ui/danger/certainty'
import DangerIcon from '../ui/danger/DangerIcon.vue'
import MetaLine from '../ui/MetaLine.vue'
import { named } from '../words/words'
import { useDangersInTitle } from './title'
import { t } from './words'

// Shows the unanswered dangers in a banner, and their number in the browser tab's title.

/** The dispatcher's list shows the alarm itself. */
const ALARM_PATH = '/desk'
/** A hidden tab gets no live updates, and the cockpit refreshes only once a minute. */
const REFRESH_MS = 20_000

const { data: dangers, refresh } = useQuery(() => '/desks/dangers', { canWait: true })
const count = computed(() => dangers.value?.items.length ?? 0)
const certainty = computed(() => highestCertainty(dangers.value?.items ?? []))
const first = computed(() => [...(dangers.value?.items ?? [])].sort(byCertainty)[0])
const timer = setInterval(refresh, REFRESH_MS)
onScopeDispose(() => clearInterval(timer))

// The lock screen has a current number of its own.
useDangersInTitle(
  () => (isLocked.value ? 0 : count.value),
  () => certainty.value,
)
</script>

<template>
  <div aria-live="assertive" class="unprinted">
    <a v-if="first && path !== ALARM_PATH" :href="ALARM_PATH" class="danger-box" :data-certainty="certainty">
      <DangerIcon />
      <b>{{ t.waiting[certainty](count) }}</b>
      <span class="about">
        <strong>{{ inOneLanguage(first.text) }}</strong>
        <MetaLine
          :parts="[first.address || named(dangers?.names, first.grid), formatRelative(Date.parse(first.reported_at))]"
        />
      </span>
      <span class="button">
        {{ t.answerNow }}
        <ArrowRight />
      </span>
    </a>
  </div>
</template>

<style scoped>
a {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-1) var(--gap-3);
  padding: var(--gap-2) var(--pad);
  border-left: 0;
  border-bottom: 1px var(--danger-line) var(--danger);
  color: inherit;
  text-decoration: none;
}
b {
  color: var(--danger);
}
.about {
  display: flex;
  flex: 1 1 10rem;
  align-items: baseline;
  gap: var(--gap-3);
  min-width: 0;
}
.about > * {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
a .button {
  background: var(--paper);
  color: var(--danger);
}
/* On a phone, the words get a line of their own. */
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- It takes this one selector for a list. */
:root:not([data-room='desk']) a {
  margin-bottom: var(--gap-4);
  padding: var(--gap-3);
  border-bottom: 0;
  border-radius: var(--round);
}
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- It takes this one selector for a list. */
:root:not([data-room='desk']) b {
  flex: 1 1 8rem;
}
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- It takes this one selector for a list. */
:root:not([data-room='desk']) .about {
  display: grid;
  flex-basis: 100%;
  gap: 0;
}
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- It takes this one selector for a list. */
:root:not([data-room='desk']) strong {
  display: -webkit-box;
  white-space: normal;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}
/* stylelint-disable-next-line plugin/no-unsupported-browser-features -- It takes this one selector for a list. */
:root:not([data-room='desk']) .button {
  width: 100%;
}
</style>
