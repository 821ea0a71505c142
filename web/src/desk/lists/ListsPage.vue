<script setup lang="ts">
import { ref, watch } from 'vue'
import { nameOfCode, streets } from '../../district/names'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { account } from '../../session/session'
import { nameOf } from '../../words/words'
import CommunityPicker from '../people/CommunityPicker.vue'
import { canSeeFacts } from '../people/register'
import CommunityCounts from './CommunityCounts.vue'
import ResidentTable from './ResidentTable.vue'
import { t } from './words'

/** 人数和名单: lists of residents for the service centre. Other roles see only the counts. */
const community = defineModel<string>('community', { required: true })
/** If a street is chosen, the numbers are those of all its communities. */
const street = ref('')
watch(community, () => (street.value = ''))
</script>

<template>
  <PageLayout v-if="canSeeFacts()">
    <ResidentTable :title="nameOfCode(community)" :within="[community]" />
  </PageLayout>
  <PageLayout v-else :heading="nameOfCode(street || community)">
    <template #buttons>
      <div v-if="streets.length && !account?.community">
        <select v-model="street" class="input" :aria-label="t.wholeStreet">
          <option value="">{{ t.wholeStreet }}</option>
          <option v-for="each in streets" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
      </div>
      <CommunityPicker v-model="community" />
    </template>
    <CommunityCounts :key="street || community" :community="street || community" />
  </PageLayout>
</template>
