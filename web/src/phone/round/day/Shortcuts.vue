<script setup lang="ts">
import {
  Briefcase,
  HandHeart,
  HeartPulse,
  History,
  ListChecks,
  MessagesSquare,
  Monitor,
  NotebookText,
  QrCode,
} from '@lucide/vue'
import { computed } from 'vue'
import { t as round } from '../../../care/round/words'
import { t as care } from '../../../care/words'
import { t as courtyard } from '../../../decisions/courtyard/words'
import { readDistrict, usesPart } from '../../../district/district'
import { showsPart } from '../../../district/openParts'
import { canPrint } from '../../../lib/capabilities'
import { wideScreen } from '../../../router/router'
import { hasRole } from '../../../session/session'
import PageSection from '../../../ui/layout/PageSection.vue'
import { t } from './words'

// Links to the things that a grid worker can start, shown below today's list.

readDistrict().catch(() => {})
const links = computed(() =>
  [
    { to: '/errands/new', icon: Briefcase, name: round.takeErrand },
    { to: '/diary', icon: NotebookText, name: round.diary },
    { to: '/errands', icon: History, name: round.allErrands },
    { to: '/lists', icon: ListChecks, name: round.lists },
    { to: '/watches/new', icon: HeartPulse, name: care.agree, isHidden: !usesPart('care') },
    { to: '/volunteers', icon: HandHeart, name: care.volunteers, isHidden: !showsPart('care') },
    { to: '/courtyard/all', icon: MessagesSquare, name: courtyard.title },
    { to: '/cards', icon: QrCode, name: care.cards, isHidden: !canPrint },
    { to: '/desk#check', icon: Monitor, name: t.atDesk, isHidden: !(wideScreen.matches && hasRole('grid_worker')) },
  ].filter(({ isHidden }) => !isHidden),
)
</script>

<template>
  <PageSection :heading="t.tools">
    <div class="card shortcuts">
      <a v-for="{ to, icon, name } in links" :key="to" :href="to">
        <component :is="icon" />
        {{ name }}
      </a>
    </div>
  </PageSection>
</template>

<style scoped>
.shortcuts {
  gap: 0;
  padding: var(--gap-2);
  grid-template-columns: repeat(auto-fill, minmax(max(4.5rem, 25%), 1fr));
}
a {
  display: grid;
  align-content: start;
  gap: var(--gap-1);
  padding: var(--gap-3) 0;
  color: inherit;
  font-size: var(--size-s);
  line-height: 1.3;
  text-align: center;
  text-decoration: none;
  justify-items: center;
}
.lucide {
  color: var(--river);
  font-size: var(--size-l);
}
</style>
