<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { account, hasRole } from '../../session/session'
import Sheet from '../../ui/Sheet.vue'
import { t as draftWords } from '../drafts/words'
import { dutyUnitCode } from './dutyUnit'
import { ownDepartment } from './marks'
import OwnDutyPhone from './OwnDutyPhone.vue'
import { t } from './words'

// The toolbar of a department's order list: map, figures, duty phone and approvers.

const OrderMap = defineAsyncComponent(() => import('./OrderMap.vue'))
const Approvers = defineAsyncComponent(() => import('../drafts/Approvers.vue'))
const showsApprovers = ref(false)
const showsMap = ref(false)
const showsPhone = ref(false)
</script>

<template>
  <div class="department-tools">
    <button type="button" class="button plain" @click="showsMap = true">{{ t.map }}</button>
    <a v-if="hasRole('department')" class="button plain" href="/desk/results">{{ t.figures }}</a>
    <button type="button" class="button plain" @click="showsPhone = true">{{ t.dutyPhone }}</button>
    <button type="button" class="button plain" @click="showsApprovers = true">{{ draftWords.review }}</button>
    <Sheet v-model="showsApprovers" :title="draftWords.review"><Approvers /></Sheet>
    <Sheet v-model="showsMap" :title="t.map"><OrderMap /></Sheet>
    <Sheet v-model="showsPhone" :title="t.dutyPhone">
      <OwnDutyPhone :unit="dutyUnitCode(ownDepartment(), account?.community)" />
    </Sheet>
  </div>
</template>

<style scoped>
.department-tools {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-4);
}
.department-tools > .button {
  padding-inline: 0;
}
</style>
