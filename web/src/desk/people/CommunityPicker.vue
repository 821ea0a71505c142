<script setup lang="ts">
import { communities } from '../../district/names'
import { account, isOffered } from '../../session/session'
import { nameOf } from '../../words/words'
import { t } from './words'

/** Lets district staff choose whose register they browse. */
const community = defineModel<string>({ required: true })
</script>

<template>
  <div v-if="!account?.community">
    <select v-model="community" class="input" :aria-label="t.community">
      <option v-for="each in communities.filter(isOffered)" :key="each.code" :value="each.code">
        {{ nameOf(each) }}
      </option>
    </select>
  </div>
</template>
